"""No client waits because of a frontend that is mute, or because somebody else asks for every address."""
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.frames import DISCOVER, datagram, frame, message, send_frames
from lab.lab import SLOW_TO_SUSPECT


class Crowd:
    """Clients on the link, all new each time, and who answers them."""
    def __init__(self, lab):
        self.lab, self.host, self.capture, self.asked = lab, lab.squatter("192.0.2.77"), lab.capture(), 0

    def answered_by(self, secs=0):
        """The frontends that answer 24 clients, each of which asks again until it hears an offer."""
        first, self.asked = self.asked, self.asked + 24
        clients = {f"02:fe:00:00:{number >> 8:02x}:{number & 255:02x}" for number in range(first, self.asked)}

        def offers():
            return [one for one in self.capture.messages("OFFER") if one.hwaddr in clients]

        def all_have_one():
            silent = sorted(clients - {one.hwaddr for one in offers()})
            send_frames(self.host, "eth0", [frame(one, datagram(message(DISCOVER, one, secs=secs))) for one in silent])
            return not silent

        until(all_have_one, PATIENCE, f"offers to clients {first} to {self.asked}")
        return {one.source for one in offers()}


@case("sqlite", soak=("postgres",))
def test_others_answer_for_a_frontend_whose_interface_is_gone_until_it_is_back(database):
    with Lab(database, direct=True) as lab:
        deaf, well = lab.start_frontends(2, cluster=SLOW_TO_SUSPECT)
        crowd = Crowd(lab)
        expect(crowd.answered_by() == {deaf.client_address, well.client_address}, "one of two answers everybody")
        deaf.host.run("ip", "link", "delete", "clients0")
        expect(crowd.answered_by() == {well.client_address}, "somebody else answers")
        deaf.process.wait_for("LEASEHOLD_MUTE clients are not heard on clients0")
        lab.client_link.plug_in(deaf.host, "clients0")
        deaf.host.address("clients0", f"{deaf.client_address}/24")
        deaf.process.wait_for("LEASEHOLD_ANSWERS_AGAIN")
        until(lambda: deaf.client_address in crowd.answered_by(), PATIENCE, "the interface to be served again")
        expect(deaf.stop() == 0, "did not end well")
        since = deaf.output().rpartition("LEASEHOLD_ANSWERS_AGAIN")[2]
        expect("LEASEHOLD_MUTE" not in since, "its end counts as a fault")


@case("sqlite")
def test_a_frontend_that_has_lost_one_interface_answers_last_on_the_other(database: str) -> None:
    with Lab(database, direct=True) as lab:
        settings = lab.configuration()
        settings["Dhcp4"]["interfaces-config"]["interfaces"].append("usb0")
        first, second = lab.frontend(settings), lab.frontend(settings)
        for one in (first, second):
            one.host.ip("link add usb0 up type veth peer name usb1", "link set usb1 up", "address add 10.9.0.1/24 dev usb0")
            one.launch().serves()
        first.knows(second)
        second.knows(first)
        crowd = Crowd(lab)
        first.host.ip("link delete usb0")
        until(lambda: crowd.answered_by() == {second.client_address}, PATIENCE, "the other frontend to take over")
        second.process.wait_for("LEASEHOLD_CLUSTER_DOES_NOT_SERVE.*misses an interface")
        until(lambda: first.client_address in crowd.answered_by(secs=10), PATIENCE, "offers to clients that have waited")


@case("sqlite")
def test_clients_that_claim_no_wait_are_served_while_their_owner_is_not_on_their_link(database: str) -> None:
    with Lab(database, direct=True) as lab:
        absent, present = lab.start_frontends(2, cluster={**SLOW_TO_SUSPECT, "max-ack-delay": 1000})
        lab.client_link.namespace.ip(f"link set {absent.host.name} nomaster")
        expect(Crowd(lab).answered_by(secs=0) == {present.client_address}, "the other frontend still hears the link")


@case("sqlite")
def test_the_cluster_is_down_when_its_only_link_loses_its_carrier(database: str) -> None:
    with Lab(database, direct=True) as lab:
        frontend, = lab.start_frontends(1, interfaces_config={"interfaces": ["clients0"]},
                                        control_socket={"socket-type": "unix", "socket-name": f"{lab.directory}/control"})
        Crowd(lab).answered_by()
        lab.client_link.namespace.ip(f"link set {frontend.host.name} down")
        frontend.process.wait_for(r"not heard on clients0 \(no carrier\)")
        until(lambda: ask_unix(f"{lab.directory}/control", "cluster-status")["arguments"]["health"] == "Down", PATIENCE,
              "the health Down")


@case("postgres", soak=("sqlite",))
def test_a_flood_of_invented_clients_leaves_every_address_to_real_ones(database):
    """Each of them is offered an address and takes none; there are far fewer addresses than that."""
    with Lab(database, pool_size=16) as lab:
        lab.start_frontends(2)
        lab.start_relay()
        flood = lab.perfdhcp(rate=500, clients=1_000_000, only_discovers=True)
        until(lambda: lab.database.leases(), PATIENCE, "the flood to be offered addresses")
        clients = [lab.client("udhcpc", f"client{number}").start() for number in range(12)]
        addresses = {client.wait_for("bound")["address"] for client in clients}
        expect(len(addresses) == len(clients), f"{len(addresses)} addresses")
        flood.stop()
