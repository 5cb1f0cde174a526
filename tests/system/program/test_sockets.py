"""interfaces-config: what cannot be opened, what is tried again, and by which interface answers leave."""
import copy
import pathlib
import signal
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.frames import DISCOVER, datagram, frame, message, send_frames
from lab.frontend import Frontend
from lab.lab import SERVER_NETWORK
from lab.lab6 import CLIENTS, SERVERS, Lab6, give_ipv6
from lab.relay_sockets import RelaySocket, both_families


def capabilities(*names):
    """Runs a program as nobody, with these capabilities only, as a container does."""
    granted = ",".join(["-all", *(f"+{name}" for name in names)])
    return ["setpriv", "--pdeathsig", "KILL", "--reuid", "65534", "--regid", "65534", "--clear-groups",
            "--inh-caps", granted, "--ambient-caps", granted]


def configuration(lab, *interfaces, **more):
    settings = lab.configuration()
    settings["Dhcp4"]["interfaces-config"] = {"interfaces": interfaces, **more}
    return settings


def alone(settings):
    """Over a database of its own, which makes a cluster of one: no gossip, which needs an address."""
    settings["Dhcp4"]["lease-database"] = {"type": "memfile", "persist": False}
    return settings


def takes_its_address_away(frontend):
    frontend.host.run("ip", "address", "flush", "dev", "clients0")


def gives_it_back(frontend):
    frontend.host.address("clients0", f"{frontend.client_address}/24")


def ends_with(frontend, *words):
    frontend.launch()
    expect(frontend.process.wait() == 1, "the frontend ended well")
    expect(all(word in frontend.output() for word in words), f"does not say {words}: {frontend.output()}")


@case()
def test_an_interface_that_cannot_be_opened_is_tried_again_while_others_are_served():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(configuration(lab, "eth0", "clients0", **{
            "service-sockets-max-retries": 2000, "service-sockets-retry-wait-time": 100
        }))
        takes_its_address_away(frontend)
        frontend.start()
        frontend.process.wait_for("DHCPSRV_OPEN_SOCKET_FAIL interface clients0 has no IPv4 address")
        capture, sender = lab.capture(lab.server_link), lab.sender()
        sender.send(frontend.address, [message(DISCOVER, "02:ff:00:00:00:01", giaddr=sender.address)])
        capture.wait_for(lambda one: one.type == "OFFER", "an OFFER by the interface that is open")
        gives_it_back(frontend)
        told = lab.client("udhcpc", "alice").start().wait_for("bound")
        expect(told["server"] == frontend.client_address, f"alice was answered by {told['server']}")


@case()
def test_a_frontend_without_any_socket_ends_with_the_reason():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(alone(configuration(lab, "clients0")))
        takes_its_address_away(frontend)
        ends_with(frontend, "no interface can be served: interface clients0 has no IPv4 address")
        frontend.configure(alone(configuration(lab, "eth9")))
        ends_with(frontend, 'this host has no interface "eth9"')


@case()
def test_all_sockets_may_be_required():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(configuration(lab, "eth0", "clients0", **{
            "service-sockets-require-all": True, "service-sockets-max-retries": 2,
            "service-sockets-retry-wait-time": 200
        }))
        takes_its_address_away(frontend)
        ends_with(frontend, "DHCP4_OPEN_SOCKETS_FAILED service-sockets-require-all", "clients0 has no IPv4 address")
        tries = frontend.output().count("DHCPSRV_OPEN_SOCKET_FAIL")
        expect(tries == 3, f"tried {tries} times, expected once and twice again")


@case()
def test_capabilities_are_enough_and_the_one_that_is_missing_is_named():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(alone(configuration(lab, "clients0")))
        frontend.prefix = capabilities("net_bind_service")
        ends_with(frontend, "cannot open a raw socket on clients0", "CAP_NET_RAW")
        frontend.prefix = capabilities()
        ends_with(frontend, "cannot listen on 192.0.2.253:67", "CAP_NET_BIND_SERVICE")
        frontend.prefix = capabilities("net_raw", "net_bind_service")
        frontend.start()
        lab.client("udhcpc", "alice").start().wait_for("bound")


@case()
def test_an_answer_leaves_by_the_interface_of_the_question_unless_routes_decide():
    for choice, name in (("same-as-inbound", "router"), ("use-routing", "frontend")):
        with Lab("sqlite", direct=True) as lab:
            # The relay is on the client link, its question comes by the server link.
            frontend = lab.frontend(configuration(lab, "eth0", "clients0", **{"outbound-interface": choice}))
            frontend.start()
            capture, sender = lab.capture(), lab.sender()
            sender.send(frontend.address, [message(DISCOVER, "02:ff:00:00:00:01", giaddr=sender.address)])
            offer = capture.wait_for(lambda one: one.type == "OFFER", "an OFFER")
            hosts = {lab.router: "router", frontend.host: "frontend"}
            came_by = next((name for host, name in hosts.items() if host.hwaddr("clients0") == offer.source_mac), None)
            expect(came_by == name and offer.source == frontend.address, f"{choice}: came by {came_by}: {offer}")


@case()
def test_a_reload_opens_and_closes_interfaces_and_leaves_them_if_it_is_wrong():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(configuration(lab, "eth0")).start()

        def reload(said, *interfaces):
            frontend.configure(configuration(lab, *interfaces))
            frontend.process.send(signal.SIGHUP)
            frontend.process.wait_for(said)

        reload("LEASEHOLD_SOCKETS_CLOSED no longer listens on eth0", "clients0")
        lab.client("udhcpc", "alice").start().wait_for("bound")
        reload('no interface "eth9"', "eth9")
        told = lab.client("udhcpc", "bob").start().wait_for("bound")
        expect(told["server"] == frontend.client_address, f"bob was answered by {told['server']}")


@case()
def test_an_answer_longer_than_the_mtu_is_an_error_with_a_remedy():
    with Lab("sqlite", direct=True) as lab:
        frontend = lab.frontend(alone(configuration(lab, "clients0"))).start()
        # A veth hears no frame longer than its MTU either: the question is short.
        frontend.host.run("ip", "link", "set", "clients0", "mtu", 320)
        hwaddr = "02:ff:00:00:00:01"
        send_frames(lab.squatter("192.0.2.77"), "eth0", [frame(hwaddr, datagram(message(DISCOVER, hwaddr)))])
        frontend.process.wait_for("DHCP4_PACKET_SEND_FAIL cannot send to .* on clients0: the packet of .* MTU")
        frontend.host.run("ip", "link", "set", "clients0", "mtu", 1500)
        lab.client("udhcpc", "alice").start().wait_for("bound")


def processor_seconds(frontend: Frontend) -> float:
    tasks = pathlib.Path(f"/proc/{frontend.process.pid}/task")
    return sum(int(one.read_text(encoding="ascii").split()[0]) for one in tasks.glob("*/schedstat")) / 1e9


def one_event_among(count: int) -> None:
    """So many interfaces come up after the start, as at a boot. Then one of them gets a further address."""
    with Lab6() as lab:
        names = [f"v{number}" for number in range(count)]
        settings = both_families(lab)
        for section in settings.values():
            section["interfaces-config"]["interfaces"] = ["eth0", *names]
        frontend = lab.frontend(settings)
        host = frontend.host
        host.settings({"ipv6/conf/default/disable_ipv6": 0, "ipv6/conf/default/addr_gen_mode": 1})
        host.ip(*(f"link add {one} type veth peer name {other}" for one, other in zip(names[::2], names[1::2])),
                *(f"address add 10.{n // 256}.{n % 256}.1/24 dev v{n}" for n in range(count)),
                *(f"address add fd00:{n:x}::1/64 nodad dev v{n}" for n in range(count)))
        frontend.start()
        host.ip(*(f"link set {name} up" for name in names))
        until(lambda: frontend.output().count("LEASEHOLD_SOCKETS_OPEN") >= 2 * (count + 1), 4 * PATIENCE,
              f"{count} interfaces to be served", pause=0.2)
        relays, costs = [RelaySocket(lab, family) for family in (4, 6)], []
        for number in range(2, 7):
            before = processor_seconds(frontend)
            host.address("v0", f"10.0.0.{number}/24")
            frontend.process.wait_for(f"LEASEHOLD_SOCKETS_OPEN .*10.0.0.{number}:67")
            for relay in relays:
                relay.wait_for([relay.send(number, [frontend])])
            costs.append(processor_seconds(frontend) - before)
        print(f"with {count} interfaces an event took {min(costs):.3f} to {max(costs):.3f} s of processor time")
        expect(min(costs) < 0.1, f"each event took {min(costs):.2f} s or more")


@case()
def test_an_event_costs_little_among_400_interfaces() -> None:
    one_event_among(400)


@case(suite="soak", seconds=900)
def test_an_event_costs_little_among_4000_interfaces() -> None:
    one_event_among(4000)


@case()
def test_answers_to_an_absent_neighbour_cost_other_relays_nothing() -> None:
    with Lab6() as lab:
        settings = both_families(lab, server_link=True)
        settings["Dhcp4"]["interfaces-config"]["dhcp-socket-type"] = "raw"
        frontend = lab.frontend(settings).start()
        relays = [(RelaySocket(lab, family), RelaySocket(lab, family, server_link=True)) for family in (4, 6)]
        frontend.host.ip(f"route replace {lab.relay_address}/32 via {SERVER_NETWORK[99]}",
                         f"route replace {CLIENTS}/64 via {SERVERS}99")
        # Answers stay queued for the whole test, and in any number.
        frontend.host.settings({f"ipv{family}/neigh/eth0/{name}": value for family in (4, 6)
                                for name, value in (("mcast_solicit", 1000), ("unres_qlen_bytes", 1 << 24))})
        for unreachable, healthy in relays:
            for turn in range(15):
                for client in range(1, 51):
                    unreachable.send(client, [frontend])
                asked = healthy.send(100 + turn, [frontend])
                healthy.wait_for([asked])
                expect(healthy.sources(asked) == [healthy.address_of(frontend)], f"from {healthy.sources(asked)}")
            expect(not unreachable.sources(1), "the relay behind the dead router was reached")


@case()
def test_one_address_is_served_on_two_interfaces() -> None:
    with Lab6() as lab:
        settings = both_families(lab)
        for section in settings.values():
            section["interfaces-config"] |= {"interfaces": ["other0", "eth0"], "service-sockets-require-all": True}
        frontend, relays = lab.frontend(settings), [RelaySocket(lab, family) for family in (4, 6)]
        frontend.host.ip("link add other0 up type veth peer name other1", "link set other1 up")
        give_ipv6(frontend.host, "other0")
        frontend.host.ip(f"address add {frontend.address}/32 dev other0",
                         f"address add {relays[1].address_of(frontend)}/128 dev other0 nodad")
        frontend.start()
        for relay in relays:
            relay.wait_for([relay.send(1, [frontend])])
        frontend.host.ip("link delete other0")
        until(lambda: frontend.output().count("other0 was removed") == 2, PATIENCE, "both families to miss other0")
        for relay in relays:
            relay.wait_for([relay.send(2, [frontend])])


@case()
def test_two_frontends_serve_two_addresses_of_one_interface_and_not_the_same() -> None:
    with Lab6() as lab:
        def settings(number: int, port: int) -> dict[str, Any]:
            both = both_families(lab)
            both["Dhcp4"]["interfaces-config"]["interfaces"] = [f"eth0/{SERVER_NETWORK[number]}"]
            both["Dhcp6"]["interfaces-config"]["interfaces"] = [f"eth0/{SERVERS}{number}"]
            both["Dhcp4"]["cluster"] = {"port": port}
            return both

        def beside(name: str, number: int, port: int) -> Frontend:
            host = copy.copy(first.host)
            host.name = name
            return lab.own(Frontend(host, [str(SERVER_NETWORK[number])], settings(number, port)))

        first = lab.frontend(settings(11, 7946))
        first.host.ip(f"address add {SERVER_NETWORK[12]}/24 dev eth0", f"address add {SERVERS}12/64 dev eth0 nodad")
        frontends = [first.start(), beside("second", 12, 7946).start()]
        for relay in (RelaySocket(lab, 4), RelaySocket(lab, 6)):
            for client, frontend in enumerate(frontends, 1):
                asked = relay.send(client, [frontend])
                relay.wait_for([asked])
                expect(relay.sources(asked) == [relay.address_of(frontend)], f"from {relay.sources(asked)}")
        ends_with(beside("third", 12, 7947), f"cannot listen on {SERVER_NETWORK[12]}:67 on eth0: another DHCP server")


@case()
def test_a_start_waits_for_named_addresses_and_opens_its_control_socket_once() -> None:
    with Lab6() as lab:
        settings = lab.configuration()
        settings["Dhcp6"]["interfaces-config"] = {
            "interfaces": [f"eth0/{SERVERS}21"], "service-sockets-max-retries": 5000, "service-sockets-retry-wait-time": 50
        }
        settings["Dhcp6"]["control-sockets"] = [{"socket-type": "http", "socket-address": f"{SERVERS}21"}]
        frontend = lab.frontend(settings).launch()
        frontend.process.wait_for(f"eth0 has no address {SERVERS}21.*next try")
        give_ipv6(frontend.host, "eth0", f"{SERVERS}21", checked=True)
        frontend.serves()
        frontend.process.wait_for(f"LEASEHOLD_SOCKETS_OPEN .*{SERVERS}21")
        relay = RelaySocket(lab, 6)
        relay.wait_for([relay.send(1, [f"{SERVERS}21"])])
        expect(frontend.output().count("LEASEHOLD_CONTROL_") == 1, f"the control socket was closed: {frontend.output()}")


@case()
def test_a_lease_file_that_can_never_be_used_ends_the_program() -> None:
    with Lab("sqlite") as lab:
        frontend, link = lab.frontend(), pathlib.Path(lab.directory, "link.db")
        link.symlink_to("gone/leases.db")
        for name in ("/sys/leases.db", str(link)):
            settings = lab.configuration()
            settings["Dhcp4"]["lease-database"] = {"type": "sqlite", "name": name}
            frontend.configure(settings)
            ends_with(frontend, "lease-database", name)
