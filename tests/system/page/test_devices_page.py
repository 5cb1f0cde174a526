"""The list of devices, its actions, the address map and other DHCP servers, as users find them in the page."""
import csv
import io

from lab import PATIENCE, until
from lab.campus import ALL_FEATURES
from lab.cases import case
from lab.claims import expect
from lab.kea import IN_MEMORY
from page.browser import Browser, Element, Tab
from page.test_answers import ADDRESS6, PREFIX, Site, mac, site_of
from page.test_web_page import looks_right, tab_to

LIST = "Leases and reservations"
RASPBERRY = "b8:27:eb:12:34:56"
ANNEX = {"id": 2, "subnet": "10.2.0.0/23", "pools": [{"pool": "10.2.0.1 - 10.2.1.200"}]}
RECORD_ORDER = """{ const plain = fetch; window.order = [];
    window.fetch = (url, request) => { const { command } = JSON.parse(request.body); order.push(`${command} sent`);
        return plain(url, request).finally(() => order.push(`${command} answered`)); }; } null"""


def page_of(site: Site, view: str) -> Tab:
    return site.lab.own(Browser(site.frontend.host)).open("http://127.0.0.1:8000").go(view)


def add_lease(site: Site, address: str, hwaddr: str, name: str) -> None:
    site.ask("lease4-add", {"ip-address": address, "hw-address": hwaddr, "hostname": name})


def wait_until_listed(site: Site, count: int) -> None:
    def is_listed() -> bool:
        answer = site.ask("device-list", {"limit": 1000})
        return answer["complete"] and len(answer["devices"]) == count

    until(is_listed, PATIENCE, f"the list to have {count} devices", pause=0.3)


def begins_with(card: Element, text: str) -> None:
    card.find(css="tbody tr", nth=0).shows(text)


def select(page: Tab, *labels: str) -> None:
    for label in labels:
        page.role("checkbox", f"Select {label}").click()


def focused(page: Tab) -> str:
    return page.do("evaluate", "document.activeElement.ariaLabel ?? document.activeElement.innerText")


def ends_well(page: Tab, faults: list[str]) -> None:
    expect(not faults, "\n".join(faults))
    page.had_no_problems()


@case("sqlite")
def test_the_filter_asks_for_its_subnets_after_the_devices_have_come(database: str) -> None:
    with site_of(database) as site:
        page = page_of(site, "options")
        page.do("evaluate", RECORD_ORDER)
        page.follow("Devices")
        page.field("Subnet").choose("192.0.2.0/24")
        order = page.do("evaluate", "order")
        expect(order.index("device-list answered") < order.index("pool-list sent"), f"the order is {order}")


@case("sqlite")
def test_a_subnets_leases_are_sorted_across_pages(database: str) -> None:
    with site_of(database, {"subnets": [ANNEX]}) as site:
        for number in range(1, 121):
            add_lease(site, f"10.2.0.{number}", mac(number), f"pc-{121 - number:03}")
        add_lease(site, "192.0.2.10", mac(200), "elsewhere")
        wait_until_listed(site, 121)
        page = page_of(site, "pools")
        page.follow("10.2.0.0/23")
        leases = page.card("Leases")
        leases.shows("120 rows")
        begins_with(leases, "pc-120")
        leases.press("Name")
        begins_with(leases, "pc-001")
        expect(focused(page) == "Name", "sorting takes the focus away")
        select(page, "10.2.0.120")
        for link, name in (("Next page", "pc-051"), ("Next page", "pc-101"), ("Previous page", "pc-051")):
            leases.follow(link)
            begins_with(leases, name)
        leases.shows("1 selected, 1 not on this page")
        page.do("reload")
        begins_with(leases, "pc-051")
        leases.follow("Previous page")
        begins_with(leases, "pc-001")
        leases.lacks("First page")
        names = [row["hostname"] for row in csv.DictReader(io.StringIO(leases.csv()))]
        expect(names == [f"pc-{number:03}" for number in range(1, 121)], f"the file has {names}")
        leases.find(css="th", having="Name").role("button").click()
        begins_with(leases, "pc-120")
        leases.field("Contains").fill("c-07")
        leases.press("Filter")
        begins_with(leases, "pc-079")
        page.do("look", width=390, dark=False)
        leases.field("Order").choose("Name ↑")
        begins_with(leases, "pc-070")
        page.follow("Devices")
        page.field("Subnet").choose("192.0.2.0/24")
        begins_with(page.card(LIST), "elsewhere")
        page.had_no_problems()


@case("sqlite")
def test_a_device_is_found_by_a_part_or_its_maker_and_reserved(database: str) -> None:
    spare = {"hw-address": "00:00:0c:00:00:09", "ip-address": "192.0.2.200", "comment": "spare switch in the attic"}
    with site_of(database, {**ALL_FEATURES, "first": {"reservations": [spare]}}, ALL_FEATURES) as site:
        add_lease(site, "192.0.2.10", RASPBERRY, "hall-display-3")
        site.say(4, f"REQUEST client=1 server=$server requested=192.0.2.11 o.60={b'android-dhcp-14'.hex()}")
        site.say(4, f"DISCOVER client=2 o.118=0a000901 o.12={b'yard-display'.hex()}")
        site.say(6, f"REQUEST client=3 server=$server na.1={ADDRESS6}")
        wait_until_listed(site, 4)
        page = page_of(site, "devices")
        devices = page.card(LIST)
        devices.row("192.0.2.11").shows("private MAC", "android-dhcp-14")
        page.shows("yard-display")
        faults = looks_right(page, "devices")
        page.field("State").choose("Reserved, but unused")
        begins_with(page.card("Unused reservations"), "not used since listed")
        for text, address in (("raspberry", "192.0.2.10"), ("android", "192.0.2.11"), ("12-34-56", "192.0.2.10"),
                              ("attic", "192.0.2.200"), ("192.000.002.011", "192.0.2.11"), ("DISPLAY", "192.0.2.10")):
            page.search(text)
            begins_with(devices, address)
            devices.shows("1 row")
        page.card("Clients that got no lease").shows("yard-display")
        devices.follow("Reserve 192.0.2.10")
        page.press("Review change")
        page.apply(f"hw-address: {RASPBERRY}", "hostname: hall-display-3")
        page.card("Reservations").shows("192.0.2.10")
        add_lease(site, "192.0.2.15", mac(5), "newcomer")
        page.search(mac(5))
        page.lacks("Checking the newest leases")
        expect("192.0.2.15" in devices.text(), "a new lease is not found at once")
        add_lease(site, "192.0.2.16", mac(6), "latecomer")
        page.search("latecomer")
        devices.shows("192.0.2.16")
        page.search("no such maker")
        devices.shows("Nothing was found.", "ieee-data")
        page.search(mac(77))
        devices.shows("No frontend knows this device.")
        ends_well(page, faults)


@case("sqlite")
def test_leases_in_memory_are_listed_and_found(database: str) -> None:
    with site_of(database, {"lease-database": IN_MEMORY}, {"lease-database": IN_MEMORY}) as site:
        add_lease(site, "192.0.2.10", RASPBERRY, "hall-display")
        page = page_of(site, "devices")
        page.shows("keeps its leases in memory", "Choose a subnet")
        page.field("Subnet").choose("192.0.2.0/24")
        page.row("hall-display").shows("leased")
        page.search("B827.EB12.3456")
        page.row("hall-display").follow("subnet 1")
        page.card("Address map").shows("1 leased")
        page.follow("Other servers")
        page.shows("records no other servers")
        page.had_no_problems()


@case("sqlite")
def test_selected_devices_of_both_families_are_reserved_and_released(database: str) -> None:
    with site_of(database, ALL_FEATURES, ALL_FEATURES) as site:
        for client in (11, 12):
            site.lease4(client, f"192.0.2.{client}")
        site.say(6, f"REQUEST client=1 server=$server na.1={ADDRESS6} pd.2={PREFIX}")
        wait_until_listed(site, 4)
        page = page_of(site, "devices")
        select(page, "this page")
        faults = looks_right(page, "selection")
        page.press("Reserve 4")
        page.role("dialog").shows("192.0.2.11", "192.0.2.12", "The one for IPv6 follows")
        page.press("Apply")
        page.apply(ADDRESS6, PREFIX)
        for address in ("192.0.2.11", PREFIX):
            page.row(address).shows("reserved")
        select(page, PREFIX)
        page.press("Delete 1 reservation")
        page.apply("deleted", ADDRESS6)
        select(page, "192.0.2.11", "192.0.2.12", PREFIX)
        page.press("Release 3")
        site.ask("lease4-update", {"ip-address": "192.0.2.12", "hw-address": mac(99)})
        page.confirm("Release")
        page.shows("Released 2 leases. Skipped 1")
        left = [lease["ip-address"] for family in (4, 6) for lease in site.ask(f"lease{family}-get-all")["leases"]]
        expect(left == ["192.0.2.12", ADDRESS6], f"the leases are {left}")
        page.row(mac(99)).role("checkbox").click()
        page.press("Reserve 1")
        page.shows(f"Nothing was changed. Device {mac(99)}")
        ends_well(page, faults)


@case("sqlite")
def test_a_released_lease_says_so_and_one_without_a_hardware_address_can_be_released(database: str) -> None:
    with site_of(database) as site:
        site.lease4(11, "192.0.2.11")
        site.say(4, "RELEASE client=11 server=$server ciaddr=192.0.2.11")
        site.ask("lease6-add", {"ip-address": ADDRESS6, "duid": f"00:03:00:01:{RASPBERRY}", "iaid": 1})
        wait_until_listed(site, 2)
        page = page_of(site, "devices")
        page.row("192.0.2.11").shows("released")
        select(page, ADDRESS6)
        page.press("Release 1")
        page.confirm("Release")
        page.shows("Released 1 lease.")


@case("sqlite")
def test_selected_devices_are_blocked_and_unblocked(database: str) -> None:
    known = {"client-id": "01:02:03", "ip-address": "192.0.2.12"}
    named = {"hw-address": mac(11), "hostname": "without-address"}
    with site_of(database, {**ALL_FEATURES, "first": {"reservations": [known, named]}}, ALL_FEATURES) as site:
        def offers() -> list[str | None]:
            return [site.say(4, f"DISCOVER client={client}").get("yiaddr") for client in ("11", "12 cid=010203")]

        site.lease4(11, "192.0.2.11")
        site.say(4, "REQUEST client=12 cid=010203 server=$server requested=192.0.2.12")
        page = page_of(site, "devices")
        page.row(mac(12)).shows("leased", "reserved")
        select(page, "192.0.2.11", "192.0.2.12")
        page.press("Block 2")
        page.apply("DROP", "client-id: 01:02:03", "To unblock it, choose the state Blocked")
        expect(offers() == [None, None], "a blocked device gets an offer")
        page.field("State").choose("Blocked")
        page.row(mac(11)).shows("blocked")
        select(page, "this page")
        page.press("Unblock 2")
        page.apply("DROP")
        expect(offers() == ["192.0.2.11", "192.0.2.12"], "an unblocked device gets no offer")
        page.shows("No lease or reservation matches.")
        page.had_no_problems()


@case("postgres")
def test_reservations_are_deleted_from_a_hosts_database_and_from_the_configuration(database: str) -> None:
    hosts = [{"hw-address": mac(client), "ip-address": f"192.0.2.{client}"} for client in (11, 12)]
    with site_of(database, {"first": {"reservations": hosts[:1]}}, hosts=True) as site:
        site.ask("reservation-add", {"reservation": {"subnet-id": 1, **hosts[1]}})
        wait_until_listed(site, 2)
        page = page_of(site, "devices?state=unused")
        select(page, "this page")
        page.press("Delete 2 reservations")
        page.shows(f"Nothing was changed. Device {mac(11)}", "select it by itself")
        for address in ("192.0.2.11", "192.0.2.12"):
            select(page, "the reservation of 192.0.2.12")  # off, and then on again
            page.press("Delete 1 reservation")
            page.apply("deleted", address)
        expect(not site.ask("reservation-get-all", {"subnet-id": 1}, service=["dhcp4"])["hosts"], "a reservation is left")
        page.had_no_problems()


def reserves_for(page: Tab, identifier: str, address: str) -> None:
    page.field("Identifier").fill(identifier)
    page.press("Review change")
    page.apply(address)
    page.card("Reservations").shows(address)


@case("sqlite")
def test_the_address_map_reserves_a_chosen_or_the_next_address(database: str) -> None:
    hosts = [{"hw-address": mac(client), "ip-address": f"192.0.2.{client}"} for client in (11, 12)]
    with site_of(database, {**ALL_FEATURES, "first": {"reservations": hosts}}, ALL_FEATURES) as site:
        add_lease(site, "192.0.2.10", RASPBERRY, "display")
        add_lease(site, "192.0.2.12", mac(99), "squatter")
        site.lease4(13, "192.0.2.13")
        site.say(4, "DECLINE client=13 server=$server requested=192.0.2.13")
        page = page_of(site, "subnet?type=V4&id=1")
        chart = page.card("Address map")
        chart.shows("6 free", "1 leased", "1 reserved", "1 declined", "1 in conflict", "246 excluded or in no pool")
        faults = looks_right(page, "map")
        tab_to(page, "Reserve the next free address")
        # A phone shows ten addresses in a row.
        for key in ("Tab", "ArrowDown"):
            page.do("press", key)
        chart.shows(f"192.0.2.10: leased, display, {RASPBERRY}")
        for key in (*["ArrowRight"] * 4, "Enter"):
            page.do("press", key)
        reserves_for(page, mac(14), "192.0.2.14")

        page.go("subnet?type=V4&id=1").follow("Reserve the next free address")
        page.field("Identifier").fill(mac(15))
        page.field("Only within (optional)").fill("192.0.2.10 - 192.0.2.14")
        page.press("Review change")
        page.role("alert").shows("free")
        faults += looks_right(page, "next-address")
        page.field("Only within (optional)").fill("")
        reserves_for(page, mac(15), "192.0.2.15")

        page.go("subnet?type=IA_NA&id=1").field("Go to an address").fill(ADDRESS6)
        page.do("press", "Enter")
        chart.follow(f"{ADDRESS6}: free")
        reserves_for(page, "01:02:03", ADDRESS6)
        page.go("subnet?type=IA_NA&id=1").follow("Reserve the next free address")
        reserves_for(page, "01:02:04", "2001:db8:1::1001")
        ends_well(page, faults)


@case("sqlite")
def test_another_server_raises_an_alert_until_it_is_expected(database: str) -> None:
    other, duid = "192.0.2.254", "00030001020000000063"
    with site_of(database, ALL_FEATURES, ALL_FEATURES) as site:
        site.say(4, f"REQUEST client=1 server={other} requested=192.0.2.150")
        site.say(6, f"REQUEST client=2 server={duid} na.1=2001:db8:1::99")
        page = page_of(site, "servers")
        until(lambda: len(site.ask("other-server-list")["servers"]) == 2, 2 * PATIENCE, "both servers", pause=0.5)
        page.follow("Overview")
        page.role("alert").shows("2 unexpected DHCP servers", other)
        page.follow("Show the other servers")
        page.row(other).shows("192.0.2.0/24", mac(1), "192.0.2.150")
        faults = looks_right(page, "servers")
        for text in (other, "2001:db8:1::/64"):
            page.row(text).press("Mark as expected")
            page.apply("expected-servers")
            page.row(text).shows("Mark as unexpected")
        expect(not any(one["alert"] for one in site.ask("other-server-list")["servers"]), "an expected server alerts")
        page.row(other).press("Forget")
        page.confirm("Forget")
        page.card("Expected, but not seen").row(other).press("Mark as unexpected")
        page.apply(other)
        page.role("main").lacks(other)
        ends_well(page, faults)
