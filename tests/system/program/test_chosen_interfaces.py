"""remember-interfaces: a frontend whose chosen interfaces are missing, or belong to another DHCP server."""
import pathlib

from configuration.cluster import ask, send, socket_of
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from program.test_sockets import ends_with


def remembering(lab: Lab, chosen: str) -> Frontend:
    frontend, settings = lab.frontend(), lab.configuration()
    frontend.prefix = ["env", f"KEA_DHCP_DATA_DIR={lab.directory}"]
    settings["Dhcp4"] |= {"interfaces-config": {"interfaces": [], "remember-interfaces": True},
                          "control-socket": {"socket-type": "unix", "socket-name": socket_of(frontend)}}
    frontend.configure(settings)
    pathlib.Path(lab.directory, "interfaces4").write_text(chosen, encoding="ascii")
    return frontend


@case("postgres")
def test_a_member_of_a_cluster_does_not_gossip_by_another_interface(database: str) -> None:
    with Lab(database, direct=True) as lab:
        ends_with(remembering(lab, "usb0\n"), "every interface to serve is missing", "cluster.address")


@case("sqlite")
def test_another_server_on_the_host_keeps_its_address_and_its_port(database: str) -> None:
    with Lab(database, direct=True) as lab:
        frontend = remembering(lab, "")
        frontend.host.start("dnsmasq", ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0", "--leasefile-ro",
                                        "--dhcp-range=192.0.2.150,192.0.2.150"]).wait_for("IP range")
        frontend.launch().serves()
        rows = lab.database.rows("SELECT length(server_identifiers) FROM frontend")
        expect([int(size) for size, in rows] == [0], f"the frontend claims addresses that it does not serve: {rows}")

        answer = ask(frontend, "interface-set", {"interfaces": ["clients0"]})
        chosen = pathlib.Path(lab.directory, "interfaces4")
        expect(answer["result"] == 1 and "another DHCP server" in answer["text"], f"the answer is {answer}")
        expect(not chosen.read_text("ascii"), "the refused interface is remembered")

        frontend.stop()
        chosen.write_text("clients0\n", encoding="ascii")
        frontend.launch().serves()
        until(lambda: "clients0 (its socket cannot be opened)" in str(send(frontend, "cluster-status")), PATIENCE, "the cause")
