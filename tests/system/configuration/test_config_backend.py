"""The behaviour that users know from Kea's configuration backend. The cases name the statements S4-39 to S4-45 of the
requirements. For S4-46, on wrong configurations, see test_following.py and test_revisions.py."""
import json
import pathlib
import time

from configuration.cluster import (FAMILIES, FOLLOWS, Json, address_in, apply, edit, listen_also_at, revision_of, send,
                                   start_cluster, subnet, subnet_ids, wait_for_revision)
from configuration.traffic import OWN_OPTION, TEXT_OPTIONS, Clients
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.installs.released import admin
from lab.lab6 import SERVERS, Lab6

ALL = {"server-tags": ["all"]}


def import_subnets(lab: Lab6, subnets: dict[int, list[Json]], *options: str) -> None:
    """Frontends hear nothing of an import, so only their own look at the database finds it."""
    file = pathlib.Path(lab.directory) / "shared.json"
    file.write_text(json.dumps({f"Dhcp{family}": {f"subnet{family}": each} for family, each in subnets.items()}))
    admin(lab.database, "config import", file, *options)


def set_subnet(family: int, written: Json, tags: list, network: object = None) -> Json:
    return edit(family, "remote-subnet#-set", {"server-tags": tags, "subnets": [written | {"shared-network-name": network}]})


def set_lifetime(family: int, tag: str, seconds: int) -> Json:
    return edit(family, "remote-global-parameter#-set", {"server-tags": [tag], "parameters": {"valid-lifetime": seconds}})


@case("mariadb")
def test_s4_39_s4_44_s4_45_keas_sample_with_its_libraries_and_an_ipv6_host(database: str) -> None:
    with Lab6(database) as lab:
        leases = lab.database.configuration()
        listen_also_at(lab, "2001:db8:568::568")
        lab.database.create("kea_config_db", "kea", "secure-password")
        import_subnets(lab, {6: [subnet(6, 1)]}, "--tag", "office-1")
        frontend = lab.frontend()
        frontend.host.ip("route add 2001:db8:568::/64 dev eth0")
        lab.database.host.ip(f"route replace {SERVERS}/64 dev eth0")
        frontend.configure({"Dhcp6": {
            "interfaces-config": {"interfaces": ["eth0"]}, "lease-database": leases,
            "control-socket": {"socket-type": "unix", "socket-name": f"{lab.directory}/{frontend.name}.control"},
            "server-tag": "office-1",
            "config-control": {"config-databases": [{"type": "mysql", "name": "kea_config_db", "user": "kea",
                                                     "password": "secure-password", "host": "2001:db8:568::568",
                                                     "ssl-mode": "disable"}],
                               "config-fetch-wait-time": 120},
            "hooks-libraries": [{"library": "/usr/lib/kea/hooks/libdhcp_mysql_cb.so"},
                                {"library": "/usr/lib/kea/hooks/libdhcp_cb_cmds.so"}]}})
        frontend.start()
        clients = Clients(lab, 6)
        expect(clients.offer(frontend, address_in(6, 1, 1)).address, "the subnet for office-1 is not served")
        expect(send(frontend, "server-tag-get") == {"server-tag": "office-1"}, "the frontend shows another tag")

        import_subnets(lab, {6: [subnet(6, 1), subnet(6, 2)]}, "--tag", "office-1")
        expect(subnet_ids(frontend, 6) == {1}, "the frontend did not wait for 120 s")
        send(frontend, "config-backend-pull")
        expect(clients.offer(frontend, address_in(6, 2, 1)).address, "the new subnet is not served after a pull")


def octets_received(frontend: Frontend) -> int:
    return json.loads(frontend.host.run("ip", "-json", "-statistics", "link", "show", "eth0"))[0]["stats64"]["rx"]["bytes"]


@case("postgres", soak=("mariadb",))
def test_s4_40_a_change_arrives_within_the_wait_time_and_only_it_is_fetched(database: str) -> None:
    with Lab6(database) as lab:
        subnets = {family: [subnet(family, number) for number in range(1, 301)] for family in FAMILIES}
        import_subnets(lab, subnets)
        frontend, = start_cluster(lab, {"config-control": {"use-lease-database": True, "config-fetch-wait-time": 2}})
        expect(revision_of(frontend) == 1, "the frontend started without the first revision")
        # The first look after the start must be over, or it could find the change.
        frontend.process.wait_for("LEASEHOLD_FREE_MAP_FILLED")
        for family in FAMILIES:
            subnets[family][0]["valid-lifetime"] = 777
        import_subnets(lab, subnets)
        start, before = time.monotonic(), octets_received(frontend)
        wait_for_revision([frontend], 2)
        seconds, fetched = time.monotonic() - start, octets_received(frontend) - before
        print(f"{seconds:.1f} s, {fetched} octets")
        expect(seconds < 2 + 10, f"the change took {seconds:.1f} s")  # with a margin for a busy machine
        expect(fetched < len(json.dumps(subnets)) / 2, f"the frontend read {fetched} octets for two subnets")
        for family in FAMILIES:
            expect(Clients(lab, family).offer(frontend, address_in(family, 1, 1)).lifetime == 777, "the old lifetime")


@case("sqlite", soak=("postgres", "mariadb"))
def test_s4_41_s4_42_the_example_with_two_tags(database: str) -> None:
    tags_of_subnets = {1: ["office-1"], 2: ["office-2"], 3: ["office-1", "office-2"], 4: ["all"], 5: [None]}
    # For each frontend: its tag, its subnets, and its lifetime.
    wanted = [("office-1", {1, 3, 4}, 1111), ("office-1", {1, 3, 4}, 1111), ("office-2", {2, 3, 4}, 5000), ("all", {4}, 5000)]
    with Lab6(database) as lab:
        # Each frontend is asked by itself, so it must answer without an election.
        frontends = start_cluster(lab, *(FOLLOWS | {"relay-sends-to": "one"} | ({} if tag == "all" else {"server-tag": tag})
                                         for tag, _, _ in wanted))
        edits = []
        for family in FAMILIES:
            edits += [edit(family, "remote-server#-set", {"servers": [{"server-tag": tag}]}) for tag in ("office-1", "office-2")]
            edits += [set_lifetime(family, "all", 5000), set_lifetime(family, "office-1", 1111)]
            edits += [set_subnet(family, subnet(family, number), tags) for number, tags in tags_of_subnets.items()]
        wait_for_revision(frontends, apply(frontends[-1], edits))
        for family in FAMILIES:
            clients = Clients(lab, family)
            for frontend, (tag, ids, lifetime) in zip(frontends, wanted):
                expect(send(frontend, "server-tag-get", family=family) == {"server-tag": tag}, f"{frontend.name} is not {tag}")
                expect(subnet_ids(frontend, family) == ids, f"{tag} has the subnets {subnet_ids(frontend, family)}")
                for number in ids:
                    offer = clients.offer(frontend, address_in(family, number, 1))
                    expect(offer.address and offer.lifetime == lifetime, f"{tag} offers {offer} in subnet {number}")
            stored = send(frontends[0], f"remote-subnet{family}-list", {"server-tags": [None]})["subnets"]
            expect([one["id"] for one in stored] == [5], f"the subnets without a tag are {stored}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_s4_43_every_kind_of_object_reaches_clients(database: str) -> None:
    with Lab6(database) as lab:
        writer, frontend = start_cluster(lab, *[FOLLOWS | {"relay-sends-to": "one"}] * 2)
        for family in FAMILIES:
            of_network, of_pool = TEXT_OPTIONS[family]
            only = address_in(family, 2, 10)
            pool = {"pool": f"{only} - {only}", "option-data": [{"code": of_pool, "data": "pool"}]}
            for one in (
                set_lifetime(family, "all", 4321),
                edit(family, "remote-option-def#-set",
                     ALL | {"option-defs": [{"name": "own", "code": OWN_OPTION, "type": "string"}]}),
                edit(family, "remote-option#-global-set", ALL | {"options": [{"name": "own", "data": "global"}]}),
                edit(family, "remote-network#-set",
                     ALL | {"shared-networks": [{"name": "floor", "option-data": [{"code": of_network, "data": "network"}]}]}),
                set_subnet(family, subnet(family, 1) | {"pools": []}, ["all"], "floor"),
                set_subnet(family, subnet(family, 2) | {"pools": [pool]}, ["all"], "floor"),
            ):
                revision = send(writer, one["command"], one["arguments"])["revision"]
            wait_for_revision([frontend], revision)
            offer = Clients(lab, family).offer(frontend, address_in(family, 1, 1))
            got = offer.address, offer.lifetime, offer.text(OWN_OPTION), offer.text(of_network), offer.text(of_pool)
            expect(got == (only, 4321, "global", "network", "pool"), f"a DHCPv{family} client is offered {got}")
