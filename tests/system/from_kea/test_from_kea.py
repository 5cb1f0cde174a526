"""From Kea to Leasehold and back, as docs/operate/moving.md describes."""
import ipaddress
import os
import re
import shutil
import time

from lab import PATIENCE, Lab, kea_install, until
from lab.cases import case
from lab.claims import expect
from lab.kea import IN_A_FILE, PASSWORD, Kea, KeaDatabase
from lab.lab import SERVER_NETWORK
from lab.perfdhcp import until_leased
from lab.programs import LEASEHOLD_ADMIN
from lab.renewals import renew

KEA_NUMBER = 30
# 10,000 in the soak.
LEASES = int(os.environ.get("LEASEHOLD_KEA_LEASES", "2000"))
RENEWALS = 300


def make_kea(lab, lease_database, number=KEA_NUMBER):
    return lab.own(Kea(lab.host(f"kea{number}", number), str(SERVER_NETWORK[number]), lab.configuration(), lease_database))


def start_kea(lab):
    kea_database = KeaDatabase(lab.database)
    return make_kea(lab, kea_database.configuration()).start(), kea_database


def import_leases(lab, kea_database, *arguments, code=0):
    """Runs the import where the databases are; what it said."""
    database = lab.database.configuration()
    backend = "pgsql" if database["type"] == "postgresql" else "mysql"
    start = time.monotonic()
    process = lab.database.host.start("import", [
        LEASEHOLD_ADMIN, "import", "kea-db", backend, "-h", database["host"], "-u", database["user"], "-n",
        database["name"], "--ssl-mode", "disable", *kea_database.import_arguments(), *arguments
    ], environment={"LEASEHOLD_DB_PASSWORD": database["password"], "LEASEHOLD_FROM_PASSWORD": PASSWORD})
    ended = process.wait()
    expect(ended == code, f"the import ended with {ended}:\n{process.output()}")
    print(f"import: {time.monotonic() - start:.1f} s")
    return process.output()


@case("postgres", "mariadb", seconds=400)
def test_leases_that_kea_gave_are_all_there_and_renewed(database):
    with Lab(database, clients="198.18.0.0/15", pool_size=8 * LEASES) as lab:
        kea, kea_database = start_kea(lab)
        until_leased(lab, kea, LEASES, 250, lambda: len(kea_database.rows()))
        kea.stop()
        kea_database.is_filled()
        said = import_leases(lab, kea_database)
        there, here = kea_database.rows(), kea_database.rows_here()
        differing = [pair for pair in zip(there, here) if pair[0] != pair[1]]
        expect(len(there) == len(here) and not differing,
               f"{len(there)} leases there, {len(here)} here, {len(differing)} differ: {differing[:3]}\n{said}")
        expect(f"Compared {len(there)} rows: {len(there)} the same in every column, 0 differ" in said, said)
        again = import_leases(lab, kea_database)
        expect(re.search(rf"IPv4 +{len(there)} +0 +0 +{len(there)} ", again), f"the second run did something: {again}")
        frontend, = lab.start_frontends(1)
        capture = lab.capture()
        renewed = renew(lab, frontend, there[::max(1, len(there) // RENEWALS)], capture)
        capture.stop()
        print(f"{len(there)} leases of Kea {kea_install.version()}, all the same here; {renewed} clients renewed theirs")


def dump(lab):
    """Leasehold's leases in Kea's CSV; the file's name."""
    database, file = lab.database.configuration(), os.path.join(lab.directory, "kea-leases4.csv")
    backend = "pgsql" if database["type"] == "postgresql" else "mysql"
    dumping = lab.database.host.start("dump", [
        LEASEHOLD_ADMIN, "lease-dump", backend, "-4", "-h", database["host"], "-u", database["user"], "-n",
        database["name"], "--ssl-mode", "disable", "-o", file
    ], environment={"LEASEHOLD_DB_PASSWORD": database["password"]})
    expect(dumping.wait() == 0, f"the dump failed:\n{dumping.output()}")
    return file


def renewed_by(client, server, after, seconds=PATIENCE):
    """Waits until the client has renewed its lease at that server; its address."""
    def seen():
        return [event for event in client.events("renewed")[after:] if event["server"] == server]

    return until(seen, seconds, f"{client.name} to renew at {server}")[0]["address"]


@case("postgres", seconds=400)
def test_a_site_moves_to_leasehold_under_traffic_and_back_to_kea(database):
    # Clients renew every 4 s, and ask everybody from 10 s on when their server is silent.
    with Lab(database, clients="198.18.0.0/15", pool_size=3000, lifetimes=(600, 4, 10)) as lab:
        kea, kea_database = start_kea(lab)
        lab.start_relay(kea)
        alice, bob = lab.client("dhclient", "alice").start(), lab.client("dhclient", "bob").start()
        had = {client: client.wait_for("bound")["address"] for client in (alice, bob)}
        # Import, while new clients come.
        load = lab.perfdhcp(kea, rate=50, clients=300)
        for _ in range(3):
            print(import_leases(lab, kea_database).splitlines()[-2])
        load.wait()
        # Beside Kea, on an address of its own; no relay knows it yet.
        frontend, = lab.start_frontends(1)
        # The switch: Kea ends, the last import brings what changed, the relay names Leasehold.
        kea.stop()
        said = import_leases(lab, kea_database)
        expect(" 0 differ" in said or "held for nobody" in said, said)
        lab.relay.stop()
        lab.start_relay(frontend)
        for client, address in had.items():
            now = renewed_by(client, frontend.address, 0)
            expect(now == address, f"{client.name} had {address} at Kea, has {now} at Leasehold")
        carol = lab.client("udhcpc", "carol").start().wait_for("bound")
        there = {str(ipaddress.IPv4Address(int(row[0]))) for row in kea_database.rows()}
        expect(carol["server"] == frontend.address and carol["address"] not in there,
               f"a new client got {carol['address']}, which Kea gave to another")
        # And back: the dump is the memfile of a Kea.
        before = len(alice.events("renewed"))
        expect(frontend.stop() == 0, "the frontend did not end well")
        back = make_kea(lab, IN_A_FILE, KEA_NUMBER + 1)
        shutil.copy(dump(lab), back.lease_file)
        back.start()
        lab.relay.stop()
        lab.start_relay(back)
        expect(renewed_by(alice, back.address, before) == had[alice], "alice lost her address on the way back")
