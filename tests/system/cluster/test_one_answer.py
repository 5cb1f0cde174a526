"""However many frontends there are, in the calm one of them answers: counted on the wire, for real
clients that get a lease, renew, rebind and reboot, behind a relay and directly on the link."""
import signal
import time
from collections.abc import Callable

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import answers, exactly_what_was_acked, expect, settled
from lab.control import ask_unix
from lab.frontend import Frontend
from lab.lab import SLOW_TO_SUSPECT
from lab.lab6 import Lab6
from lab.relay_sockets import RelaySocket, both_families
from lab.wire.service import one_answer_each

EVERYBODY = "255.255.255.255"
CLIENTS = (("udhcpc", "alice"), ("dhclient", "bob"), ("dhcpcd", "carol"))


def renew(clients):
    """Unicasts, by order or by themselves: each to the frontend that answered."""
    for client in clients:
        if client.program == "udhcpc":
            client.renew()
    for client in clients:
        if client.program != "dhcpcd":
            client.wait_for("renewed")


def rebind(lab, capture, clients):
    """Unicasts are lost on their way, and clients then ask everybody. Returns what was lost."""
    since = lose_unicasts(lab, clients, True)
    clients[0].renew()
    for client in clients[:2]:
        request = capture.wait_for(lambda one: one.type == "REQUEST" and one.hwaddr == client.hwaddr and one.time > since
                                   and one.destination == EVERYBODY, f"{client.name} to ask everybody")
        until(lambda: any(event["time"] > request.time for event in client.events("renewed")), PATIENCE,
              f"{client.name} to be answered")
    end = lose_unicasts(lab, clients, False)
    capture.catch_up()
    return [one for one in capture.messages("REQUEST") if since < one.time < end and one.destination != EVERYBODY]


def lose_unicasts(lab, clients, lost):
    """Sets whether what clients send to a single frontend is lost, and returns the time of the change. The clients
    are stopped meanwhile, so that each of their packets is clearly before or after it."""
    for client in clients:
        client.process.send(signal.SIGSTOP)
    if lab.direct:
        # To a hardware address that nobody has, so the bridge still shows the frame to the capture.
        change = "replace lladdr 02:dd:dd:dd:dd:dd nud permanent" if lost else "delete"
        for client in clients:
            client.namespace.ip(*(f"neighbour {change} to {one.client_address} dev {client.device}" for one in lab.frontends))
    else:
        lab.router.ip(*(f"route {'add' if lost else 'delete'} blackhole {one.address}/32" for one in lab.frontends))
    changed = time.time()
    for client in clients:
        client.process.send(signal.SIGCONT)
    return changed


def reboot(capture, clients):
    """dhclient and dhcpcd remember their leases, and ask for them without a DISCOVER (INIT-REBOOT)."""
    for client in clients[1:]:
        address = client.events("bound")[-1]["address"]
        if client.program == "dhclient":
            until(lambda: client.remembers(address), PATIENCE, f"{client.name} to remember {address}")
        discovers = len(capture.messages("DISCOVER", hwaddr=client.hwaddr))
        bound = len(client.events("bound"))
        client.kill()
        again = client.start().wait_for("bound", after=bound)
        expect(again["address"] == address, f"{client.name} had {address}, now {again['address']}")
        capture.catch_up()
        expect(len(capture.messages("DISCOVER", hwaddr=client.hwaddr)) == discovers,
               f"{client.name} needed a DISCOVER")


def one_answer(database, frontends, direct):
    # dhclient renews between 3 and 4 s and rebinds at 5 s.
    with Lab(database, lifetimes=(600, 4, 5), direct=direct) as lab:
        lab.start_frontends(frontends, cluster=SLOW_TO_SUSPECT)
        if not direct:
            lab.start_relay()
        capture = lab.capture()
        servers = capture if direct else lab.capture(lab.server_link)
        clients = [lab.client(kind, name).start() for kind, name in CLIENTS]
        for client in clients:
            told = client.wait_for("bound")
            until(lambda: told["address"] in client.configured_addresses(), PATIENCE,
                  f"{client.name} to have {told['address']}")
        renew(clients)
        lost = rebind(lab, capture, clients)
        reboot(capture, clients)
        for client in clients:
            client.process.kill()
        capture.catch_up()
        asked = [one for one in capture.messages() if one not in lost]
        settled(lambda: one_answer_each(asked, capture.messages()))  # the last answers may be on their way
        capture.stop()
        if servers is not capture:
            servers.stop()
        count = one_answer_each(asked, capture.messages())
        one_answer_each(asked, servers.messages())
        exactly_what_was_acked(capture.messages(), lab.database.leases())
        sources = {one.source for one in answers(servers.messages())}
        print(f"{count} questions, one answer each, by {len(sources)} of {frontends} frontends")


@case("sqlite", soak=("postgres",))
def test_two_frontends_give_one_answer_to_clients_behind_a_relay(database):
    one_answer(database, 2, direct=False)


@case("sqlite")
def test_two_frontends_give_one_answer_to_clients_on_their_link(database):
    one_answer(database, 2, direct=True)


@case("postgres")
def test_five_frontends_give_one_answer_to_clients_behind_a_relay(database):
    one_answer(database, 5, direct=False)


@case("sqlite", soak=("postgres",))
def test_five_frontends_give_one_answer_to_clients_on_their_link(database):
    one_answer(database, 5, direct=True)


def start_three(lab: Lab6, **keywords: object) -> tuple[list[Frontend], Callable[[Frontend, bool], None]]:
    """Frontends of both families, and a function that writes the file of one, with or without a second subnet."""
    def configure(frontend: Frontend, server_link: bool) -> None:
        settings = both_families(lab, server_link)
        for section in settings.values():
            section.update({name.replace("_", "-"): value for name, value in keywords.items()})
        settings["Dhcp4"]["cluster"] = SLOW_TO_SUSPECT
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": f"{frontend.file}.socket"}]
        frontend.configure(settings)

    frontends = [lab.frontend() for _ in range(3)]
    for frontend in frontends:
        configure(frontend, False)
        frontend.launch()
    for frontend in frontends:
        frontend.serves().knows(*(other for other in frontends if other is not frontend))
    return frontends, configure


def comes_to_one_answer(relays: list[RelaySocket], frontends: list[Frontend]) -> None:
    until(lambda: all([relay.count_answers(frontends) == {1} for relay in relays]), PATIENCE,
          f"one answer to each client of a relay that sends to {len(frontends)} frontends", pause=0.2)


@case()
def test_frontends_find_out_which_of_them_a_relay_sends_to() -> None:
    with Lab6() as lab:
        frontends, _ = start_three(lab)
        relays = [RelaySocket(lab, family) for family in (4, 6)]
        for relay in relays:
            # A load balancer: each frontend hears the relay, and no two get the same message.
            for turn in range(2):
                relay.wait_for([relay.send(client, [frontends[(client + turn) % 3]]) for client in range(1, 25)])
        comes_to_one_answer(relays, frontends)
        comes_to_one_answer(relays, frontends[1:])


@case()
def test_the_message_of_a_second_relay_is_not_taken_for_a_copy() -> None:
    with Lab6() as lab:
        frontends, _ = start_three(lab)
        for family in (4, 6):
            # They send equal octets from different addresses, and a balancer parts their messages.
            relay, twin = RelaySocket(lab, family), RelaySocket(lab, family, server_link=True)
            twin.address = relay.address
            for client in range(1, 25):
                relay.send(client, frontends[:1])
                twin.send(client, frontends[1:2])
                time.sleep(0.02)  # gossip has its turn meanwhile
            relay.wait_for([relay.send(client, frontends[:1]) for client in range(25, 49)])


@case()
def test_no_client_waits_while_a_subnet_is_rolled_out() -> None:
    with Lab6() as lab:
        frontends, configure = start_three(lab, relay_sends_to="all")
        old, new = ([RelaySocket(lab, family, server_link) for family in (4, 6)] for server_link in (False, True))

        def health() -> set[str]:
            return {ask_unix(f"{one.file}.socket", "cluster-status")["arguments"]["health"] for one in frontends}

        for frontend in frontends:
            configure(frontend, True)
            frontend.process.send(signal.SIGHUP)
            frontend.process.wait_for("DHCP6_DYNAMIC_RECONFIGURATION_SUCCESS")
            wanted = "OK" if frontend is frontends[-1] else "Impaired"
            until(lambda: health() == {wanted}, PATIENCE, f"the cluster to be {wanted}", pause=0.1)
            for relay in new:
                relay.wait_for([relay.send(client, frontends) for client in range(101, 125)])
            comes_to_one_answer(old, frontends)
        comes_to_one_answer(new, frontends)
