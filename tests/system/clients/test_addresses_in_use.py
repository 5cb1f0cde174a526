"""Promise P12 with default settings: pings by a real kernel, the addresses of other frontends, and deleted leases."""
import functools
import ipaddress
import os
import select
import signal
import socket
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK
from lab.lab6 import SERVERS, Lab6
from lab.relay_sockets import RelaySocket, both_families
from program.test_sockets import capabilities

NOBODY = 65534


def ask(lab: Lab, command: str, arguments: dict[str, Any] | None = None) -> Any:
    return ask_unix(os.path.join(lab.directory, "control"), command, arguments=arguments or {})


def start_with_socket(lab: Lab) -> Frontend:
    frontend, = lab.start_frontends(1, control_socket={"socket-type": "unix", "socket-name": f"{lab.directory}/control"})
    return frontend


def start_unprivileged(lab: Lab, ping_groups: str) -> Frontend:
    settings = lab.configuration()
    settings["Dhcp4"]["lease-database"] = {"type": "memfile", "persist": False}
    frontend = lab.frontend(settings)
    frontend.host.setting("ipv4/ping_group_range", ping_groups)
    frontend.prefix = capabilities("net_bind_service")
    frontend.start()
    lab.start_relay()
    return frontend


@case()
def test_a_frontend_pings_without_a_raw_socket_where_the_kernel_allows_it() -> None:
    with Lab("sqlite") as lab:
        frontend, taken = start_unprivileged(lab, f"{NOBODY} {NOBODY}"), str(lab.pool[0])
        lab.squatter(taken).route("default", lab.router_address)
        given = lab.client("udhcpc", "alice", flags=["-r", taken]).start().wait_for("bound")["address"]
        expect(given != taken, f"alice was given {taken}, which somebody uses")
        expect("LEASEHOLD_CANNOT_PING" not in frontend.output(), "the frontend says that it cannot ping")


@case()
def test_a_frontend_that_cannot_ping_serves_and_says_so_once() -> None:
    with Lab("sqlite") as lab:
        frontend = start_unprivileged(lab, "1 0")
        frontend.process.send(signal.SIGHUP)
        frontend.process.wait_for("DHCP4_DYNAMIC_RECONFIGURATION_SUCCESS")
        lab.client("udhcpc", "alice").start().wait_for("bound")
        expect(frontend.output().count("LEASEHOLD_CANNOT_PING") == 1, f"not once: {frontend.output()}")


def answer_pings(lab: Lab, first: Any, last: Any) -> list[str]:
    """Makes the router answer for these addresses. Returns the routes that do it."""
    routes = [f"local {network} dev lo" for network in ipaddress.summarize_address_range(first, last)]
    lab.router.ip(*(f"route add {route}" for route in routes))
    return routes


@case()
def test_a_pool_that_is_really_in_use_is_not_taken_for_a_firewall() -> None:
    with Lab("sqlite", pool_size=20) as lab:
        frontend = start_with_socket(lab)
        lab.start_relay()
        answer_pings(lab, *lab.pool)
        lab.client("udhcpc", "alice").start()
        frontend.process.wait_for("ALLOC_ENGINE_V4_ALLOC_FAIL")
        expect("DHCP4_LEASE_OFFER" not in frontend.output(), "an address that is in use was offered")


@case()
def test_a_link_where_every_address_answers_is_served_and_reported() -> None:
    with Lab("sqlite") as lab:
        start_with_socket(lab)
        lab.start_relay()
        every_address = answer_pings(lab, lab.client_network[3], lab.client_network[-2])
        for name in ("alice", "bob"):
            lab.client("udhcpc", name).start().wait_for("bound")
        until(lambda: "every address answers pings in subnet 1" in str(ask(lab, "cluster-status")), PATIENCE, "the trouble")
        declined = [lease for lease in lab.database.leases() if not lease.hwaddr]
        expect(len(declined) <= 2, f"the pool loses its addresses: {declined}")

        lab.router.ip(*(f"route del {route}" for route in every_address))
        lab.client("udhcpc", "carol").start().wait_for("bound")
        until(lambda: ask(lab, "cluster-status")["arguments"]["health"] == "OK", PATIENCE, "the trouble to end")


def answer_to(relay: RelaySocket, client: int, frontend: Frontend) -> bytes | None:
    relay.send(client, [frontend], waited=200)
    return relay.socket.recv(4096) if select.select([relay.socket], [], [], 0.3)[0] else None


@case()
def test_no_client_is_offered_the_address_of_another_frontend() -> None:
    """No frontend answers pings. The pools have the first frontend's address, the second's, and one more."""
    with Lab6("sqlite") as lab:
        settings = both_families(lab, server_link=True)
        settings["Dhcp4"]["subnet4"][1]["pools"] = [{"pool": f"{SERVER_NETWORK[11]} - {SERVER_NETWORK[13]}"}]
        settings["Dhcp6"]["subnet6"][1]["pools"] = [{"pool": f"{SERVERS}11 - {SERVERS}13"}]
        first, second = frontends = [lab.frontend(settings), lab.frontend(settings)]
        for frontend in reversed(frontends):
            frontend.host.setting("ipv4/icmp_echo_ignore_all", 1)
            frontend.start()
        first.knows(second)
        for family, free in ((4, str(SERVER_NETWORK[13])), (6, f"{SERVERS}13")):
            relay = RelaySocket(lab, family, server_link=True)
            for client in range(1, 7):
                wire = until(functools.partial(answer_to, relay, client, first), PATIENCE, f"an answer to client {client}")
                expect(socket.inet_pton(relay.socket.family, free) in wire, f"client {client} is not offered {free}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_deleted_lease_goes_to_another_client_last(database: str) -> None:
    with Lab(database, pool_size=2) as lab:
        start_with_socket(lab)
        lab.start_relay()
        alice = lab.client("udhcpc", "alice").start()
        address = alice.wait_for("bound")["address"]
        alice.kill()
        expect(ask(lab, "lease4-del", {"ip-address": address})["result"] == 0, "the lease is not deleted")
        given = [lab.client("udhcpc", name, flags=["-r", address]).start().wait_for("bound")["address"]
                 for name in ("bob", "carol")]
        expect(given[0] != address and given[1] == address, f"bob and carol have {given}, and alice had {address}")


@case("sqlite", soak=("postgres", "mariadb"))
def test_a_lease_that_a_command_has_shortened_goes_to_another_client_last(database: str) -> None:
    with Lab(database, pool_size=2) as lab:
        start_with_socket(lab)
        lab.start_relay()
        alice = lab.client("udhcpc", "alice").start()
        address = alice.wait_for("bound")["address"]
        alice.kill()
        key = {"ip-address": address}
        answer = ask(lab, "lease4-update", {**ask(lab, "lease4-get", key)["arguments"], "valid-lft": 1})
        expect(answer["result"] == 0, f"the lease is not updated: {answer}")
        shown = ask(lab, "lease4-get", key)["arguments"]
        expect(shown["valid-lft"] == 1 and "user-context" not in shown, f"the lease is {shown}")
        until(lambda: ask(lab, "leases-reclaim", {"remove": False}) and ask(lab, "lease4-get", key)["arguments"]["state"] == 2,
              PATIENCE, "the lease to be reclaimed", pause=0.5)
        given = [lab.client("udhcpc", name, flags=["-r", address]).start().wait_for("bound")["address"]
                 for name in ("bob", "carol")]
        expect(given[0] != address and given[1] == address, f"bob and carol have {given}, and alice had {address}")
