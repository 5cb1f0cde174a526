"""Health names the subnets whose clients get nothing, and the causes that only the database shows."""
import json
import os
import sqlite3
import time
from typing import Any

from health.test_clock_jump import change, table, wait_for_troubles
from health.test_health import cluster, get, start
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.frontend import Frontend
from lab.installs.released import admin
from lab.lab6 import Lab6
from lab.packets import discover, lease_new_clients
from lab.pairs import socket_of
from lab.programs import LEASEHOLD
from lab.relay_sockets import both_families
from lab.troubles import SmallDisk


def leasehold(frontend: Frontend, *arguments: str) -> int:
    return frontend.host.start("asks", [LEASEHOLD, *arguments]).wait()


def wait_for_health_check(frontend: Frontend, code: int) -> None:
    until(lambda: leasehold(frontend, "--health", "-c", frontend.file, "--name", frontend.name) == code, PATIENCE,
          f"--health to exit with {code}", pause=0.3)


def wait_for_reason(frontend: Frontend, words: str) -> None:
    until(lambda: words in cluster(frontend)["health-reason"], PATIENCE, f"health to say: {words}", pause=0.1)


def settings_of(frontend: Frontend) -> dict[str, Any]:
    with open(frontend.file, encoding="utf-8") as file:
        return json.load(file)


def reload(frontend: Frontend, settings: dict[str, Any]) -> int:
    frontend.configure(settings)
    return leasehold(frontend, "--reload", str(frontend.process.pid), "-t", frontend.file)


def add_link(frontend: Frontend) -> dict[str, Any]:
    """Gives the host another link, and the frontend a subnet there. Returns its settings."""
    frontend.host.ip("link add lan0 type veth peer name lan1", "address add 10.9.0.1/24 dev lan0", "link set lan0 up",
                     "link set lan1 up")
    settings = settings_of(frontend)
    settings["Dhcp4"]["subnet4"].append({"id": 9, "subnet": "10.9.0.0/24", "pools": [{"pool": "10.9.0.10 - 10.9.0.20"}]})
    expect(reload(frontend, settings) == 0, "the reload fails")
    return settings


@case("sqlite")
def test_a_subnet_on_an_unlisted_or_dead_link_is_named_and_fails_the_health_check(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        settings = add_link(frontend)
        wait_for_reason(frontend, "it does not serve 10.9.0.0/24 on lan0, because it does not listen there")
        expect('leasehold_troubles{part="subnets"} 1' in get(frontend, "/metrics"), "the metric lacks the trouble")
        wait_for_health_check(frontend, 1)
        settings["Dhcp4"]["interfaces-config"]["interfaces"].append("lan0")
        reload(frontend, settings)
        wait_for_troubles(frontend)
        wait_for_health_check(frontend, 0)
        frontend.host.ip("link set lan1 down")
        wait_for_reason(frontend, "(no carrier); it does not serve 10.9.0.0/24 on lan0")
        wait_for_health_check(frontend, 1)


@case("sqlite")
def test_a_relay_ends_the_alarm_about_a_subnet_on_an_unlisted_link(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        add_link(frontend)
        wait_for_troubles(frontend, "subnets")
        lab.sender().send(frontend.address, [discover(1, "10.9.0.254")])
        wait_for_troubles(frontend)


@case("sqlite")
def test_a_link_whose_clients_match_no_subnet_is_named_until_a_relay_brings_clients(database: str) -> None:
    with Lab6(database, direct=True) as lab:
        frontend, settings = lab.frontend(), both_families(lab)
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": socket_of(frontend)}]
        settings["Dhcp4"]["subnet4"] = [{"id": 1, "subnet": "10.78.0.0/16", "pools": [{"pool": "10.78.1.0/24"}]}]
        settings["Dhcp6"]["subnet6"] = [{"id": 1, "subnet": "fd78::/64", "pools": [{"pool": "fd78::100/120"}]}]
        frontend.configure(settings)
        frontend.start()
        wait_for_troubles(frontend)
        for number, (kind, prefix) in enumerate((("udhcpc", "10.78.0.0/16"), ("dhclient -6", "fd78::/64"))):
            lab.client(kind, f"client{number}").start()
            wait_for_reason(frontend, f"no subnet matches their link: clients0. No client has reached {prefix}")
        wait_for_health_check(frontend, 0)
        lab.sender().send(frontend.address, [discover(1, "10.78.0.254")])
        until(lambda: "10.78" not in cluster(frontend)["health-reason"], PATIENCE, "the relay to end the alarm", pause=0.1)


@case("sqlite")
def test_a_check_on_the_host_warns_of_a_subnet_whose_interface_is_missing(database: str) -> None:
    with Lab6(database) as lab:
        frontend, settings = lab.frontend(), both_families(lab)
        settings["Dhcp4"]["subnet4"][0]["interface"] = "eht4"
        settings["Dhcp6"]["subnet6"][0]["interface"] = "eht6"
        frontend.configure(settings)
        said = frontend.host.run(LEASEHOLD, "-T", frontend.file)
        expect(all(f'warning: this host has no interface "{name}"' in said for name in ("eht4", "eht6")), said)
        expect("eht" not in frontend.host.run(LEASEHOLD, "-t", frontend.file), "-t looks at the host")


@case("sqlite")
def test_a_reload_that_is_not_acknowledged_says_so(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        frontend.process.freeze()
        asking = frontend.host.start("asks", [LEASEHOLD, "--reload", str(frontend.process.pid)])
        expect(asking.wait() == 0 and "the outcome is unknown" in asking.output(), asking.output())
        frontend.kill()


@case("postgres")
def test_cluster_status_says_why_there_is_no_session_and_readyz_does_not(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        lab.database.sql("ALTER SYSTEM SET default_transaction_read_only = on")
        lab.database.sql("SELECT pg_reload_conf()")
        wait_for_reason(frontend, "read-only")
        expect(get(frontend, "/readyz") == "it has no session with its database\n", "/readyz tells more")
        lab.database.stop()
        wait_for_reason(frontend, "Connection refused")
        frontend.stop()
        frontend.launch().process.wait_for("Connection refused")
        own = ask_unix(socket_of(frontend), "cluster-status")
        expect("Connection refused" in json.dumps(own), f"a frontend that waits for its database says {own}")


@case("postgres")
def test_the_unlisted_link_to_the_database_counts_only_if_its_subnet_names_it(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        settings = add_link(frontend)
        settings["Dhcp4"]["interfaces-config"]["interfaces"] = ["lan0"]
        servers = {"id": 10, "subnet": "198.51.100.0/24", "pools": [{"pool": "198.51.100.200 - 198.51.100.210"}]}
        settings["Dhcp4"]["subnet4"].append(servers)
        expect(reload(frontend, settings) == 0, "the reload fails")
        wait_for_troubles(frontend)
        servers["interface"] = "eth0"
        reload(frontend, settings)
        wait_for_reason(frontend, "it does not serve 198.51.100.0/24 on eth0")


@case("sqlite")
def test_a_reload_fails_if_the_frontend_refuses_a_file_that_is_right(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        settings = settings_of(frontend)
        expect(reload(frontend, settings) == 0, "the reload of the same file fails")
        settings["Dhcp4"]["lease-database"]["name"] += ".other"
        expect(reload(frontend, settings) == 1, "a change that needs a restart counts as done")
        expect(leasehold(frontend, "-t", frontend.file) == 0, "the file itself is wrong")


@case("sqlite")
def test_subnets_of_a_family_that_no_frontend_follows_are_a_trouble(database: str) -> None:
    with Lab(database) as lab:
        frontend, path = start(lab, config_control={"use-lease-database": True}), os.path.join(lab.directory, "site.json")
        wait_for_troubles(frontend)
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"Dhcp6": {"subnet6": [{"id": 1, "subnet": "2001:db8:1::/64"}]}}, file)
        admin(lab.database, "config import", path)
        wait_for_reason(frontend, "nobody serves the database's 1 IPv6 subnet")


@case("sqlite")
def test_a_frontend_that_gossip_cannot_reach_counts_as_serving(database: str) -> None:
    with Lab(database) as lab:
        serving, unplugged = start(lab), start(lab)
        unplugged.knows(serving)
        lab.server_link.namespace.ip(f"link set {unplugged.name} down")
        wait_for_reason(unplugged, f"{serving.name}: it does not answer this frontend, but")
        told = cluster(unplugged)
        expect(told["health"] == "Impaired" and "eth0 (no carrier)" in told["health-reason"], f"{told}")
        serving.kill()
        wait_for_reason(unplugged, "nobody answers clients")


@case("sqlite")
def test_a_restart_of_the_survivor_does_not_hide_a_crash(database: str) -> None:
    with Lab(database) as lab:
        crashed = start(lab)
        crashed.kill()
        crashed_at = time.monotonic()
        wait_for_reason(start(lab), f"{crashed.name}: it does not answer")
        expect(time.monotonic() - crashed_at < 30, "the crash is reported late")


@case("sqlite", "postgres")
def test_a_crashed_frontend_is_missed_until_it_is_dismissed(database: str) -> None:
    with Lab(database) as lab:
        crashed = start(lab)
        crashed.kill()
        change(lab, f"UPDATE {table(lab, 'frontend')} SET seen_at = seen_at - {2 * 86400 * 10**6}")
        frontend = start(lab)
        wait_for_reason(frontend, f"{crashed.name}: it does not answer")

        def dismiss(whom: Frontend, **more: bool) -> int:
            return ask_unix(socket_of(frontend), "frontend-dismiss", arguments={"name": whom.name, **more})["result"]

        expect(dismiss(frontend) == 1, "a running frontend is dismissed")
        expect([dismiss(crashed, **{"dry-run": True}), dismiss(crashed), dismiss(crashed)] == [0, 0, 3], "not dismissed once")
        until(lambda: cluster(frontend)["health"] == "OK", PATIENCE, "the alarm to end", pause=0.1)


@case("postgres")
def test_a_database_without_fsync_impairs_the_frontend(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        for value, parts in (("off", ["database"]), ("on", [])):
            lab.database.sql(f"ALTER SYSTEM SET fsync = {value}")
            lab.database.sql("SELECT pg_reload_conf()")
            wait_for_troubles(frontend, *parts)


@case("sqlite")
def test_an_open_report_is_named_and_the_log_shrinks_after_it(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        report = sqlite3.connect(f"file:{lab.database.file}?mode=ro", uri=True, isolation_level=None)
        report.execute("BEGIN")
        report.execute("SELECT count(*) FROM lease").fetchall()
        change(lab, "CREATE TABLE filler AS SELECT zeroblob(20000000)")
        wait_for_reason(frontend, "another program keeps a query or transaction open")
        report.close()
        lease_new_clients(lab.sender(), frontend, lab.capture(), [1])
        wait_for_troubles(frontend)
        expect(os.path.getsize(f"{lab.database.file}-wal") <= 8 << 20, "the log has kept its size")


@case("sqlite")
def test_a_start_on_a_full_disk_names_it(database: str) -> None:
    with Lab(database) as lab:
        folder = os.path.join(lab.directory, "disk")
        os.mkdir(folder)
        disk = lab.own(SmallDisk(folder, 16, 0))
        lab.database.file = os.path.join(folder, "leases.sqlite")
        frontend = start(lab)
        frontend.stop()
        disk.fill()
        frontend.launch().process.wait_for("disk is full")
        disk.free()
        frontend.serves()
