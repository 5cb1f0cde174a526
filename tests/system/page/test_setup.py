"""The view that sets up a network, from a frontend without interfaces and subnets to a real client's lease."""
import pathlib

from configuration.cluster import ask, send
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.lab import Lab
from lab.lab6 import CLIENTS, DNS6, Lab6
from page.browser import Tab
from page.empty_frontend import open_empty_frontend
from page.test_web_page import looks_right

REMEMBERS = {"interfaces-config": {"interfaces": [], "remember-interfaces": True}}


def set_up(page: Tab, network: str, fields: dict[str, str]) -> None:
    """From the empty overview, for one of the host's networks."""
    page.follow("Add the first subnet.")
    page.row(network).follow("Set up")
    for label, text in fields.items():
        page.field(label).fill(text)
    page.press("Review change")
    page.apply(network, "Switch off any other DHCP server")
    page.shows("Waiting for the first client")


@case("sqlite")
def test_the_first_subnet_gets_a_router_and_name_servers(database: str) -> None:
    with Lab6(database, direct=True) as lab:
        _, page = open_empty_frontend(lab, REMEMBERS)
        set_up(page, "192.0.2.0/24", {"DNS servers": "192.0.2.53 192.0.2.54", "Lease time": "8 hours"})
        lease = lab.client("udhcpc", "alice").start().wait_for("bound")
        expect((lease["routers"], lease["dns"], lease["lifetime"]) == (["192.0.2.1"], ["192.0.2.53", "192.0.2.54"], 28800),
               f"the client got {lease}")
        page.shows("The first client has its address", lease["address"])
        faults = looks_right(page, "setup-done")

        page.follow("Set up another network")
        page.row("192.0.2.0/24").shows("Served")
        page.lacks("127.0.0.0")
        faults += looks_right(page, "setup-networks")
        page.follow("IPv6")
        page.row(f"{CLIENTS}/64").follow("Set up")
        page.field("DNS servers").fill(DNS6)
        page.press("Review change")
        page.apply("clients0")
        page.shows("Waiting for the first client", "M flag")
        page.card("First clients").shows(lab.client("dhclient -6", "bob").start().wait_for("bound")["address"])

        for client, server in (("", "192.0.2.53"), ("&duid=01:02:03", DNS6)):
            page.go(f"rehearsal?interface=clients0{client}").card("Answer").shows(server)
            page.lacks("does not serve")
        page.go("rehearsal?interface=eth0").card("Answer").shows("This host does not serve eth0")
        expect(not faults, "\n".join(faults))
        page.had_no_problems()


@case("sqlite")
def test_a_device_on_an_interface_that_is_not_served_is_explained(database: str) -> None:
    with Lab6(database, direct=True) as lab:
        _, page = open_empty_frontend(lab, REMEMBERS)
        set_up(page, "198.51.100.0/24", {})
        client = lab.client("udhcpc", "alice").start()
        unserved = "This host does not serve DHCPv4 on clients0 (192.0.2."
        page.go("devices").card("Clients that got no lease").shows(unserved)
        for text in ("alice", client.hwaddr):
            page.search(text)
            page.card("Leases and reservations").shows(unserved)
        faults = looks_right(page, "search-unserved")
        page.follow("Open its page")
        page.press("Watch live")
        page.card("Trace").shows(unserved)
        page.follow("Show its networks.")
        page.row("192.0.2.0/24").follow("Set up")
        page.press("Review change")
        page.apply()
        page.shows(client.wait_for("bound")["address"])

        page.search("nobody")
        page.shows("This host does not serve DHCPv6 on")
        page.lacks("DHCPv4 on")
        expect(not faults, "\n".join(faults))
        page.had_no_problems()


@case("sqlite")
def test_a_network_behind_a_relay_shows_why_its_client_is_refused(database: str) -> None:
    with Lab6(database) as lab:
        frontend, page = open_empty_frontend(lab, REMEMBERS)

        def choose(network: str) -> None:
            page.field("Clients' network").fill(network)
            page.press("Continue")

        page.go("setup")
        choose("203.0.113.0")
        page.shows("Expected a network with its prefix length")
        choose("203.0.113.7/24")
        page.is_at("Set up 203.0.113.0/24")
        page.press("Add exclusion")
        page.field("Addresses to exclude").fill("203.0.113.150")
        faults = looks_right(page, "setup-form")
        page.press("Review change")
        page.apply("203.0.113.100 - 203.0.113.149")
        page.shows(f"relay DHCP to {frontend.address}")
        Lab.start_relay(lab)
        client = lab.client("udhcpc", "alice").start()
        page.card("Clients that got no lease").row(client.hwaddr).shows(lab.relay_address)

        # A second host of a cluster is in this state too.
        send(frontend, "interface-set", {"interfaces": []}, 4)
        page.shows("This host does not serve eth0 yet")
        faults += looks_right(page, "setup-waiting")
        page.press("Serve eth0")
        page.lacks("This host does not serve")

        page.follow("Set up another network")
        choose(str(lab.client_network))
        page.press("Review change")
        page.apply()
        page.card("First clients").shows(client.hwaddr)
        expect(not faults, "\n".join(faults))
        page.had_no_problems()


@case("sqlite")
def test_without_remembered_interfaces_it_says_what_the_file_needs(database: str) -> None:
    with Lab6(database) as lab:
        _, page = open_empty_frontend(lab, {"interfaces-config": {"interfaces": []}})
        set_up(page, "198.51.100.0/24", {})
        page.shows("This host does not serve eth0 yet", "in the frontend's file")
        page.press("Log out")
        page.find(text="First time here?").click()
        expect(not (faults := looks_right(page, "first-log-in")), "\n".join(faults))


@case("sqlite")
def test_a_chosen_interface_may_be_missing_at_the_start_and_can_be_given_up(database: str) -> None:
    with Lab6(database, direct=True) as lab:
        for family in (4, 6):
            pathlib.Path(lab.directory, f"interfaces{family}").write_text("usb0\n", encoding="ascii")
        frontend, page = open_empty_frontend(lab, REMEMBERS)
        page.shows("usb0 (removed)")
        set_up(page, "192.0.2.0/24", {})
        page.shows(lab.client("udhcpc", "alice").start().wait_for("bound")["address"])
        answer = ask(frontend, "interface-set", {"interfaces": ["clients0", "usb0"]}, 6)["text"]
        expect(answer.count("Warning") == 1 and '"usb0" is served only once' in answer, answer)
        send(frontend, "interface-set", {"interfaces": ["clients0"]}, 6)
        page.go("setup").card("Chosen interfaces").row("usb0").shows("Missing or down")
        faults = looks_right(page, "setup-interfaces")
        page.row("usb0").press("Stop serving")
        page.press("Stop serving usb0")
        page.lacks("Missing or down")
        until(lambda: send(frontend, "cluster-status")["health"] == "OK", PATIENCE, "the health OK")
        expect(not faults, "\n".join(faults))
