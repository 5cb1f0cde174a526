"""Every frontend shows the same troubles, a trouble ends with its cause, and /readyz follows what is answered."""
import ipaddress
import os
import re
import signal
import sys
import time
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import Lab6
from lab.packets import discover, lease_new_clients, request
from lab.pairs import command, socket_of
from lab.process import run, text_of
from lab.programs import LEASEHOLD, LEASEHOLD_ADMIN, ROOT
from lab.relay_sockets import RelaySocket

SECRET = "hunter2hunter2"
# While the file of its first argument exists, it answers with an error that repeats its second argument.
HOOK = """
import json, os, sys
sys.stdin.readline()
print('{"version": 1}', flush=True)
for line in sys.stdin:
    error = {"error": "no route to " + sys.argv[2]} if os.path.exists(sys.argv[1]) else {}
    print(json.dumps({"id": json.loads(line)["id"], **error}), flush=True)
"""


def start(lab: Lab, **keywords: Any) -> Frontend:
    """A further frontend with a unix socket and an HTTP socket. `keywords` are global, with _ for -."""
    frontend, settings = lab.frontend(), Lab.configuration(lab)
    settings["Dhcp4"].update({name.replace("_", "-"): value for name, value in keywords.items()})
    settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": socket_of(frontend)},
                                            {"socket-type": "http", "socket-address": "127.0.0.1", "socket-port": 8000}]
    frontend.configure(settings)
    return frontend.start()


def get(frontend: Frontend, path: str) -> str:
    return frontend.host.run("curl", "--silent", "--max-time", PATIENCE, f"http://127.0.0.1:8000{path}")


def cluster(frontend: Frontend) -> dict[str, Any]:
    return command(frontend, "cluster-status")["arguments"]


def troubles(asked: Frontend) -> dict[str, list[str]]:
    """The parts with a trouble, for each member that has one."""
    return {member["name"]: [one["part"] for one in member["troubles"]]
            for member in cluster(asked)["members"] if "troubles" in member}


@case("sqlite")
def test_a_trouble_reaches_the_others_without_its_secret_and_ends_with_its_cause(database: str) -> None:
    with Lab6(database) as lab:
        broken, gossip = os.path.join(lab.directory, "broken"), lab.gossip_capture()
        hook = {"program": sys.executable, "arguments": ["-I", "-c", HOOK, broken, SECRET], "on-failure": "drop",
                "timeout": 10000}
        well, ill = (start(lab, packet_hook=hook, relay_sends_to="one") for _ in range(2))
        relay, clients = RelaySocket(lab, 4), iter(range(1, 60000))

        def shown_by_both(health: str, wanted: dict[str, list[str]]) -> bool:
            relay.send(next(clients), [ill])
            return all(cluster(one)["health"] == health and troubles(one) == wanted for one in (well.knows(ill), ill))

        until(lambda: shown_by_both("OK", {}), PATIENCE, "a healthy cluster", pause=0.1)
        run("touch", broken)
        until(lambda: shown_by_both("Impaired", {ill.name: ["hook"]}) and SECRET in cluster(ill)["health-reason"], PATIENCE,
              "both frontends to show the hook's failure", pause=0.1)
        reason = cluster(well)["health-reason"]
        expect(reason == f"{ill.name}: packet-hook of Dhcp4 fails", f"the other frontend says: {reason}")
        expect('leasehold_troubles{part="hook"} 1' in get(ill, "/metrics"), "the metric does not count the trouble")
        ill.process.wait_for("LEASEHOLD_TROUBLE hook: packet-hook of Dhcp4 fails")

        os.remove(broken)
        until(lambda: shown_by_both("OK", {}), PATIENCE, "the alarm to end", pause=0.1)
        ill.process.wait_for("LEASEHOLD_TROUBLE_ENDED hook: ")
        gossip.stop()
        said = b"".join(one.wire for one in gossip.messages())
        expect(b"packet-hook of Dhcp4 fails" in said and SECRET.encode() not in said, "gossip has the secret, or no trouble")


@case("sqlite")
def test_a_full_pool_impairs_the_frontend_until_a_client_gets_a_lease(database: str) -> None:
    with Lab(database, pool_size=1) as lab:
        frontend, sender, capture = start(lab), lab.sender(), lab.capture()
        (address,) = lease_new_clients(sender, frontend, capture, [1])
        expect(not troubles(frontend), "a pool that has refused nobody is a trouble")
        sender.send(frontend.address, [discover(2, sender.address)])
        until(lambda: troubles(frontend) == {frontend.name: ["pools"]}, PATIENCE, "the full pool to be a trouble", pause=0.1)
        expect(cluster(frontend)["health-reason"].endswith("in 192.0.2.0/24"), f"{cluster(frontend)}")
        command(frontend, "lease4-del", ip_address=address)
        lease_new_clients(sender, frontend, capture, [3])
        until(lambda: not troubles(frontend), 30, "the alarm to end with the next lease", pause=0.1)


@case("postgres")
def test_a_frontend_is_ready_in_an_outage_only_if_it_answers_renewals(database: str) -> None:
    with Lab(database) as lab:
        renews, silent = start(lab, serve_during_outage="renewals"), start(lab)
        renews.knows(silent)
        lab.database.stop()
        until(lambda: cluster(renews)["health"] == "Down" and get(renews, "/readyz") == "ok\n", PATIENCE,
              "a frontend without its database to be ready for renewals", pause=0.1)
        until(lambda: get(silent, "/readyz") == "it has no session with its database\n", PATIENCE,
              "the other one not to be ready", pause=0.1)
        expect(command(renews, "dhcp-disable")["result"] == 0, "dhcp-disable fails")
        expect("disabled" in get(renews, "/readyz"), "a disabled frontend is ready")


@case("postgres")
def test_no_renewals_from_memory_while_a_frontend_with_an_unplugged_link_gives_leases(database: str) -> None:
    with Lab(database) as lab:
        renews, partial = start(lab, serve_during_outage="renewals"), lab.frontend()
        settings = lab.configuration()
        settings["Dhcp4"]["interfaces-config"]["interfaces"].append("usb0")
        partial.host.ip("link add usb0 up type veth peer name usb1", "address add 10.9.0.1/24 dev usb0")
        partial.configure(settings)
        partial.launch().process.wait_for(r"LEASEHOLD_MUTE clients are not heard on usb0 \(no carrier\)")
        until(lambda: troubles(renews) == {partial.name: ["sockets"]}, PATIENCE, "the link to be a trouble", pause=0.1)
        lab.database.host.ip(f"route add blackhole {renews.address}")
        until(lambda: get(renews, "/readyz") == "it has no session with its database\n", PATIENCE,
              "the frontend to leave the renewals to the other", pause=0.1)
        until(lambda: cluster(renews)["health"] == "Impaired", PATIENCE, "the other frontend to count as answering", pause=0.1)
        partial.stop()
        until(lambda: get(renews, "/readyz") == "ok\n", PATIENCE, "the last frontend to be ready for renewals", pause=0.1)


@case("postgres", suite="soak")
def test_a_hosts_database_that_fails_impairs_the_frontend_until_it_answers(database: str) -> None:
    with Lab6(database) as lab:
        frontend = start(lab, hosts_databases=[lab.database.configuration()])
        relay, clients = RelaySocket(lab, 4), iter(range(1, 60000))

        def has(wanted: dict[str, list[str]]) -> bool:
            relay.send(next(clients), [frontend])
            return troubles(frontend) == wanted

        lab.database.sql("ALTER TABLE leasehold.reservation RENAME TO elsewhere")
        until(lambda: has({frontend.name: ["hosts-database"]}), PATIENCE, "the hosts database to be named", pause=0.1)
        lab.database.sql("ALTER TABLE leasehold.elsewhere RENAME TO reservation")
        until(lambda: has({}), PATIENCE, "the alarm to end", pause=0.1)


@case()
def test_the_programs_have_the_newest_version_of_the_changelog_and_no_earlier_one() -> None:
    newest, *earlier = re.findall(r"^leasehold \((.*?)\)", text_of(os.path.join(ROOT, "debian", "changelog")), re.MULTILINE)
    expect(earlier and newest not in earlier, f"the changelog has {newest} after {earlier}")
    for program in (LEASEHOLD, LEASEHOLD_ADMIN):
        expect(run(program, "-v").split() == [newest], f"{program} does not call itself {newest}")


@case("postgres")
def test_slow_commits_impair_the_health_although_none_fails(database: str) -> None:
    with Lab6(database) as lab:
        idle, slow = (start(lab, relay_sends_to="one") for _ in range(2))
        relay, clients = RelaySocket(lab, 4), iter(range(1, 60000))
        first = ipaddress.ip_address(Lab.configuration(lab)["Dhcp4"]["subnet4"][0]["pools"][0]["pool"].split("-")[0].strip())

        def shown_by_both(wanted: dict[str, list[str]]) -> bool:
            client = next(clients)
            relay.socket.sendto(request(client, relay.address, str(first + client), slow.address), (slow.address, relay.port))
            return all(troubles(one) == wanted for one in (idle.knows(slow), slow))

        lab.database.sql("CREATE FUNCTION leasehold.dawdle() RETURNS trigger LANGUAGE plpgsql AS "
                         "'BEGIN PERFORM pg_sleep(3); RETURN NULL; END'")
        lab.database.sql("CREATE TRIGGER dawdle BEFORE INSERT ON leasehold.lease EXECUTE FUNCTION leasehold.dawdle()")
        until(lambda: shown_by_both({slow.name: ["packets"]}), PATIENCE, "both frontends to show the delay", pause=0.5)
        slow.process.wait_for("LEASEHOLD_TROUBLE packets: messages keep waiting for over 2 s")
        slow.process.wait_for("DHCP4_LEASE_ALLOC")
        lab.database.sql("DROP FUNCTION leasehold.dawdle() CASCADE")
        until(lambda: shown_by_both({}), PATIENCE, "the trouble to end", pause=0.5)


@case("sqlite")
def test_a_throttled_frontend_reports_that_messages_wait_in_its_socket(database: str) -> None:
    with Lab6(database) as lab:
        frontend, relay, clients = start(lab), RelaySocket(lab, 4), iter(range(1, 60000))

        def is_reported_after_a_pause() -> bool:
            frontend.process.freeze()
            relay.socket.sendto(discover(next(clients), relay.address), (frontend.address, relay.port))
            time.sleep(2.1)
            frontend.process.send(signal.SIGCONT)
            time.sleep(0.2)
            return "LEASEHOLD_TROUBLE packets: messages keep waiting" in frontend.process.output()

        until(is_reported_after_a_pause, PATIENCE, "the frontend to report the delay", pause=0)
        until(lambda: not troubles(frontend), PATIENCE, "the trouble to end")
