"""Lease queries: a relay that has restarted asks for the routes of delegated prefixes, and a tool for a subscriber."""
import ipaddress
import json
import os
import sys

from lab import Lab
from lab.cases import case
from lab.claims import expect
from lab.conversation6 import option, options_of, read_lease
from lab.lab6 import CLIENTS, SERVERS, Lab6
from lab.packets import bootrequest
from lab.programs import SYSTEM_TESTS

SCRIPT = os.path.join(SYSTEM_TESTS, "lab", "tools", "query_leases.py")
RELAY = f"{SERVERS}2"
LEASEQUERY, REPLY, DONE = 14, 15, 16
BY_ADDRESS, BY_LINK = 1, 4
CLIENT_ID, IA_ADDRESS, QUERY, CLIENT_DATA, RELAY_DATA = 1, 5, 44, 45, 47
ACTIVE4 = 13


def library(requester, **advanced):
    """An entry of hooks-libraries; _ stands for -."""
    settings = {name.replace("_", "-"): value for name, value in advanced.items()}
    return {"library": "libdhcp_lease_query.so", "parameters": {"requesters": [requester], "advanced": settings}}


def ask(host, how, source, server, what, port=547):
    """What the script prints."""
    return host.run(sys.executable, SCRIPT, how, source, f"{server},{port}", what).split()


def query6(kind, options=b"", link="::"):
    question = bytes([kind]) + ipaddress.IPv6Address(link).packed + options
    return (bytes([LEASEQUERY, 0, 0, 7]) + option(CLIENT_ID, bytes.fromhex("000300010200000000ff")) +
            option(QUERY, question)).hex()


def route_in(data):
    """(prefix, next hop, interface) of a client, as its relay needs them: out of OPTION_CLIENT_DATA and the RELAY-FORW
    that the client's last message came in."""
    options = dict(options_of(data))
    forward = options[RELAY_DATA][16:]
    peer, said = ipaddress.IPv6Address(forward[18:34]), dict(options_of(forward[34:]))
    return read_lease("pd", options[26])[0], str(peer), said


def link_local(host, device):
    shown = json.loads(host.run("ip", "-json", "-6", "address", "show", "dev", device, "scope", "link"))
    return next(one["local"] for one in shown[0]["addr_info"] if "local" in one)


@case("postgres")
def test_a_relay_restores_the_routes_of_delegated_prefixes(database):
    with Lab6(database) as lab:
        frontends = lab.start_frontends(2, store_extended_info=True, hooks_libraries=[
            library(RELAY, bulk_query_enabled=True, lease_query_ip="::")])
        lab.start_relay()
        bob = lab.client("dhclient -6", "bob").start()
        address, prefix = bob.got()
        inside = str(ipaddress.ip_network(prefix)[5])
        for frontend in frontends:
            server = f"{SERVERS}{frontend.address.rsplit('.', 1)[1]}"
            by_address = option(IA_ADDRESS, ipaddress.IPv6Address(inside).packed + bytes(8))
            answer, = ask(lab.relay_host, "udp", f"{RELAY},0", server, query6(BY_ADDRESS, by_address))
            options = dict(options_of(bytes.fromhex(answer)[4:]))
            route = route_in(options[CLIENT_DATA] + option(RELAY_DATA, options[RELAY_DATA]))
            expect(route[:2] == (prefix, link_local(bob.namespace, bob.device)), f"{frontend.name} told {route}")
            leased = dict(options_of(options[CLIENT_DATA]))[IA_ADDRESS]
            expect(read_lease("na", leased)[0] == address, f"{frontend.name} did not tell of {address}")

            answers = [bytes.fromhex(one) for one in
                       ask(lab.relay_host, "tcp", f"{RELAY},0", server, query6(BY_LINK, link=CLIENTS))]
            expect([one[0] for one in answers] == [REPLY, DONE], f"{frontend.name} answered {answers}")
            data = dict(options_of(answers[0][4:]))[CLIENT_DATA]
            expect(route_in(data) == route, f"{frontend.name} told {route_in(data)} in bulk, {route} before")
        print(f"{prefix} is behind {route[1]}")


@case("sqlite")
def test_a_tool_finds_a_subscriber_by_its_hardware_address(database):
    with Lab(database) as lab:
        tool, address = lab.load_host()
        frontend, = lab.start_frontends(1, hooks_libraries=[library(address)])
        lab.start_relay()
        alice = lab.client("udhcpc", "alice").start()
        told = alice.wait_for("bound")
        query = bytearray(bootrequest(0, [(53, b"\x0a")], giaddr=address,
                                      hwaddr=bytes.fromhex(alice.hwaddr.replace(":", ""))))
        query[3] = 0  # hops: no relay has passed it on
        answer, = ask(tool, "udp", f"{address},67", frontend.address, query.hex(), port=67)
        answer = bytes.fromhex(answer)
        expect(answer[240:243] == bytes([53, 1, ACTIVE4]), f"no DHCPLEASEACTIVE: {answer.hex()}")
        expect(str(ipaddress.IPv4Address(answer[12:16])) == told["address"], f"not {told['address']}: {answer.hex()}")


@case("sqlite")
def test_strangers_crowds_and_silent_requesters_are_sent_away(database):
    with Lab6(database) as lab:
        frontend, = lab.start_frontends(1, hooks_libraries=[
            library(RELAY, bulk_query_enabled=True, lease_query_ip="::", max_requester_connections=2,
                    max_requester_idle_time=4)])
        server = f"{SERVERS}11"
        kept = [float(one) for one in ask(lab.relay_host, "hold", f"{RELAY},0", server, "3")]
        # One is sent away before its idle time is over, and the two others after it.
        expect(kept[0] < 3.9 <= min(kept[1:]), f"connections were kept for {kept} s")
        stranger, query = lab.host("stranger", 66), query6(BY_LINK, link=CLIENTS)
        for how in ("udp-silent", "tcp"):
            answers = ask(stranger, how, f"{SERVERS}66,0", server, query)
            expect(not answers, f"a stranger was told {answers} by {how}")
        for line in ("DHCP6_LEASE_QUERY_PROCESS_FAILED", "BULK_LEASE_QUERY_REJECTED_CONNECTION"):
            frontend.process.wait_for(line)
        expect(len(ask(lab.relay_host, "tcp", f"{RELAY},0", server, query)) == 1, "the relay is not answered any more")
