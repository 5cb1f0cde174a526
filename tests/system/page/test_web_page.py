"""The web page as operators use it, against three frontends that serve a few hundred devices.

With PAGE_SCREENSHOTS=FOLDER, the case that looks at every view saves a picture of each."""
import contextlib
import csv
import io
import os
import re
from collections.abc import Iterator
from typing import Any

from lab import PATIENCE, until
from lab.campus import ALL_FEATURES, OFFICE, PRINTERS, WORKSHOP, Campus
from lab.cases import case
from lab.claims import expect
from lab.control import ask
from lab.lab6 import Lab6
from page.browser import Browser, Tab

USERS = {"admin": "a secret", "read-only": "another secret"}
# Markup, a formula, right-to-left text, and a character that would reverse what follows it.
SCRIPT, FORMULA, HEBREW, REVERSER = "<script>alert(1)</script><img src=x onerror=alert(1)>", "=cmd|'/c calc'!a1", "שלום", "\u202e"


@contextlib.contextmanager
def campus_and_browser(database: str, settings: dict[str, Any], frontends: int = 3) -> Iterator[tuple[Campus, Browser]]:
    with Lab6(database) as lab:
        # Without hostname-char-set, the frontends keep the names that hostile clients send.
        campus = Campus(lab, USERS, {"hostname-char-set": "", **settings}, frontends)
        browser = lab.own(Browser(lab.host("desk", 77)))
        campus.wait_until_served()
        yield campus, browser


def open_page(campus: Campus, browser: Browser, user: str = "admin", frontend: int = 0) -> Tab:
    return browser.open(campus.url(campus.frontends[frontend])).go().log_in(user, USERS[user])


def finds_why_a_laptop_has_no_address(campus: Campus, page: Tab) -> None:
    laptop = campus.add(WORKSHOP, "dana-laptop")
    page.card("State of the cluster").shows("Some clients get no address")
    page.card("Clients that got no lease").row("dana-laptop").follow(laptop.mac)
    page.is_at("dana-laptop")
    page.shows("This device got no IPv4 lease", "No address is free in subnet 10.22.0.0/24")
    page.press("Watch live")
    # One frontend answers, and the two others leave the client to it.
    page.card("Trace").shows("DHCPDISCOVER", "no address is free", *(one.name for one in campus.frontends))


def enlarges_the_full_pool(campus: Campus, page: Tab) -> None:
    page.follow("Show the pool")
    page.follow("Enlarge a pool, or add one.")
    page.field("First and last address").fill("10.22.0.10 - 10.22.1.99")
    page.press("Review change")
    page.error_at("First and last address", "is not inside the subnet")
    page.field("First and last address").fill("10.22.0.10 - 10.22.0.99")
    page.press("Review change")
    page.apply("− ", "10.22.0.21", "10.22.0.99", reason="more benches")
    until(lambda: campus.named("dana-laptop").address, PATIENCE, "the laptop to get an address")
    page.card("Leases").shows("dana-laptop")
    page.follow("Devices")
    page.shows("No client is waiting for a lease.")


def reserves_a_printer(campus: Campus, page: Tab) -> None:
    printer = campus.named("printer-7")
    dotted = ".".join(printer.hwaddr.hex()[at:at + 4] for at in (0, 4, 8))
    for spelling in ("PRINTER-7", printer.hwaddr.hex("-").upper(), dotted, printer.port, str(printer.address)):
        page.search(spelling)
        page.card("Leases and reservations").row("printer-7").shows(printer.mac)
    page.card("Leases and reservations").follow(printer.mac)
    page.card("DNS").row("printer-7").shows("present")
    page.card("History").shows(str(printer.address))
    page.follow(f"Reserve {printer.address}")
    page.field("Address").fill("10.99.0.5")
    page.press("Review change")
    page.error_at("Address", "is not inside the subnet")
    page.field("Address").fill(str(campus.named("printer-8").address))
    page.press("Review change")
    page.role("dialog").shows("Another client has", "printer-8")
    page.press("Back")
    page.field("Address").fill("10.23.0.5")
    page.press("Review change")
    page.apply("ip-address: 10.23.0.5", f"hw-address: {printer.mac}")
    page.card("Reservations").shows("10.23.0.5")
    printer.due = 0
    until(lambda: printer.address == "10.23.0.5", PATIENCE, "the printer to get its reserved address")
    page.card("Leases").row("10.23.0.5").shows("reserved")


def releases_a_prefix(campus: Campus, page: Tab) -> None:
    laptop = campus.named("laptop-1")
    campus.devices[laptop.hwaddr].due = float("inf")
    page.search(f"00:03:00:01:{laptop.mac}")
    page.card("Leases and reservations").row("/60").follow(laptop.mac)
    leases = page.card("Leases")
    leases.shows(str(laptop.address), "2001:db8:20::1:", laptop.port)
    leases.row("/60").role("button").click()
    page.role("dialog").press("Release")
    page.shows("Released 2001:db8:20:1")
    leases.lacks("/60")
    page.card("History").shows("removed")


def adds_a_subnet_and_undoes_it(campus: Campus, page: Tab) -> None:
    page.follow("Pools")
    page.follow("Add subnet")
    page.field("Subnet").fill("10.30.0.0/24")
    page.field("First and last address").fill("10.30.0.10 - 10.30.0.99")
    page.find(css="form > fieldset").press("Add option")
    page.field("Option name or code").fill("routers")
    page.field("Value").fill("gateway")
    page.press("Review change")
    page.error_at("Value", "expects an IPv4 address")
    page.field("Value").fill("10.30.0.1")
    page.field("Only for the classes").fill("KNOWN")
    page.press("Review change")
    page.apply("subnet: 10.30.0.0/24", reason="the new wing")
    page.is_at("10.30.0.0/24")
    page.shows("No client has a lease here.")
    page.card("Settings").shows("Only for the classes", "KNOWN")
    other = campus.frontends[1]

    def has_subnet() -> bool:
        return ask(other.host, campus.url(other), "subnet4-get", "-u", f"admin:{USERS['admin']}",
                   arguments={"subnet": "10.30.0.0/24"})["result"] == 0

    until(has_subnet, PATIENCE, "another frontend to have the subnet")
    page.follow("Revisions")
    page.card("Difference between 2 and 3").shows("subnet: 10.30.0.0/24")
    page.field("From").fill("0")
    page.press("Compare")
    page.card("Difference between 0 and 3").shows("10.22.0.99", "10.23.0.5", "10.30.0.0/24")
    page.row("the new wing").press("Undo revision 3")
    page.apply("no longer stored")
    until(lambda: not has_subnet(), PATIENCE, "another frontend to lose the subnet")


def edits_a_global_option(page: Tab) -> None:
    page.follow("Options")
    page.follow("Edit domain-name-servers")
    page.field("Value").fill("nowhere")
    page.press("Review change")
    page.error_at("Value", "expects an IPv4 address")
    page.field("Value").fill("192.0.2.53")
    page.press("Review change")
    page.apply("data: 192.0.2.53", "data: 198.51.100.53")
    page.follow("Edit domain-name-servers")
    page.press("Delete…")
    page.apply("deleted")
    page.row("domain-name-servers").shows("198.51.100.53")


def refuses_a_read_only_user(campus: Campus, page: Tab) -> None:
    page.go("subnet/edit?family=4&id=20")
    page.shows("This change needs the role")
    page.field("Comment").fill("mine")
    page.press("Review change")
    page.role("alert").shows("You may not do this.", "needs the role admin")
    for link, heading in (("pools", "Pools"), ("subnet?type=V4&id=22", "10.22.0.0/24"), ("reservations", "Reservations"),
                          ("devices?q=printer", "Devices"), ("servers", "Other DHCP servers"),
                          ("options", "Global options"), (f"device?hw-address={campus.named('desk-1').mac}", "desk-1")):
        page.go(link).is_at(heading)
        offers = page.do("evaluate", "[...document.querySelectorAll('a, button:not(th *)')].map(one => one.innerText)")
        changes = [one for one in offers if re.match(r"(Add|Edit|Enlarge|Reserve|Release|Watch|Accounts|Audit)\b", one)]
        expect(not changes, f"{heading} offers a read-only user {changes}")


@case("postgres", soak=("mariadb", "sqlite"))
def test_an_operator_does_a_days_work_while_a_frontend_dies(database):
    with campus_and_browser(database, ALL_FEATURES) as (campus, browser):
        page, doomed = open_page(campus, browser), open_page(campus, browser, "read-only", frontend=2)
        page.card("Frontends").row("frontend3").shows("OK")
        refuses_a_read_only_user(campus, doomed)
        finds_why_a_laptop_has_no_address(campus, page)
        campus.frontends[2].kill()
        enlarges_the_full_pool(campus, page)
        reserves_a_printer(campus, page)
        releases_a_prefix(campus, page)
        adds_a_subnet_and_undoes_it(campus, page)
        edits_a_global_option(page)
        doomed.role("alert").shows("This frontend does not answer.")
        page.follow("Overview")
        page.card("Frontends").row("frontend3").shows("Unreachable", "0 %")
        page.press("Show more")
        page.card("Recent events").shows("A frontend is gone", "The configuration has changed")
        campus.frontends[2].start()
        doomed.lacks("This frontend does not answer.")
        # Without its database, the frontend will accept only the sessions that it has seen since its restart.
        doomed.lacks("This frontend cannot check accounts and sessions now")
        if database != "sqlite":
            campus.lab.database.stop()
            page.card("State of the cluster").shows("Clients are not served", "Check the database")
            page.card("Recent events").shows("only this frontend's", "A frontend has lost its database")
            doomed.role("alert").shows("This frontend cannot reach its database")
        page.had_no_problems()
        doomed.had_no_problems()


def cells_of(text: str) -> list[str]:
    return [cell for row in csv.reader(io.StringIO(text.lstrip("\ufeff"), newline="")) for cell in row]


def stays_text(page: Tab, heading: str, *texts: str) -> None:
    page.is_at(heading)
    page.role("main").shows(*texts)
    expect(page.do("evaluate", "document.querySelectorAll('main :is(script, img)').length") == 0, f"{heading} has markup")
    expect(REVERSER not in page.role("main").text(), f"{heading} lets a client reverse its text")


@case("sqlite")
def test_hostile_text_stays_text_and_the_page_says_what_is_switched_off(database):
    hostile = (SCRIPT, FORMULA, HEBREW + REVERSER + "txt.exe")
    shown = (SCRIPT, FORMULA, HEBREW)
    with campus_and_browser(database, {"ddns-qualifying-suffix": "", "dhcp-ddns": {}}, frontends=1) as (campus, browser):
        devices = [campus.add(site, name) for site in (PRINTERS, WORKSHOP) for name in hostile]
        page = open_page(campus, browser)
        page.go("devices").card("Clients that got no lease").shows(*shown)
        stays_text(page, "Devices", *shown)
        until(lambda: all(one.address for one in devices[:3]), PATIENCE, "the hostile clients to get leases")
        page.go("subnet?type=V4&id=23")
        stays_text(page, "10.23.0.0/24", *shown)
        cells = cells_of(page.csv())
        expect({SCRIPT, "'" + FORMULA} <= set(cells), f"the leases' CSV has {cells}")
        expect(any(HEBREW in cell and cell.endswith("txt.exe") and REVERSER not in cell for cell in cells),
               f"the leases' CSV lacks the escaped name: {cells}")
        page.search(SCRIPT[:12])
        page.card("Leases and reservations").follow(devices[0].mac)
        stays_text(page, SCRIPT, "History is switched off", "DNS updates are switched off")
        page.follow(f"Reserve {devices[0].address}")
        page.field("Comment").fill(FORMULA)
        page.field("Classes").fill(f"{SCRIPT}, {hostile[2]}")
        page.press("Review change")
        page.apply(*shown, "This changes only this frontend")
        page.follow("Reservations")
        stays_text(page, "Reservations", *shown)
        expect("'" + FORMULA in cells_of(page.csv()), "the reservations' CSV has a formula")
        page.go("subnet/edit?family=6&id=20")
        page.field("Comment").fill(" ".join(hostile))
        page.press("Review change")
        page.apply(*shown)
        page.go("pools?match=2001")
        stays_text(page, "Pools", *shown)
        page.go("revisions")
        page.shows("there are no revisions")
        page.search("nobody")
        page.shows("Nothing was found")
        page.had_no_problems()
        cannot_be_framed(campus, browser)


def cannot_be_framed(campus: Campus, browser: Browser) -> None:
    """Another address of the same frontend is another origin. Its /healthz has no policy of its own."""
    frontend = campus.frontends[0]
    frontend.host.ip("address add 198.51.100.99/24 dev eth0")
    other = browser.open("http://198.51.100.99:8000")
    other.do("go", f"{other.origin}/healthz")
    other.do("evaluate", "new Promise(onload => document.body.append(Object.assign(document.createElement('iframe'), "
                         f"{{src: '{campus.url(frontend)}/', onload}})))")
    problems = other.do("problems")
    expect(any("frame-ancestors" in one for one in problems), f"another origin framed the page: {problems}")


def views_of(campus: Campus) -> dict[str, tuple[str, str]]:
    """Each view's link and heading, by a name for its picture."""
    laptop, printer = campus.named("laptop-2"), campus.named("printer-1")
    return {
        "overview": ("", "Overview"), "pools": ("pools", "Pools"),
        "subnet": ("subnet?type=V4&id=21&range=week", "10.21.0.0/24"), "subnet-day": ("subnet?type=V4&id=22", "10.22.0.0/24"),
        "subnet-form": (f"subnet/edit?family=6&id={OFFICE.id}", "Edit 2001:db8:20::/64"),
        "refused": ("devices", "Devices"), "search": ("devices?q=printer", "Devices"),
        "device": (f"device?hw-address={laptop.mac}", "laptop-2"), "reservations": ("reservations", "Reservations"),
        "reservation-form": (f"reservation?edit=1&family=4&subnet=23&hw-address={printer.mac}", "Edit a reservation"),
        "options": ("options", "Global options"), "revisions": ("revisions", "Revisions")}


def looks_right(page: Tab, name: str) -> list[str]:
    looks = {"light": (1280, False), "dark": (1280, True), "phone": (390, False)}
    if not os.environ.get("PAGE_SCREENSHOTS"):
        looks = {"light": (1280, False), "dark phone": (390, True)}
    faults = []
    for look, (width, dark) in looks.items():
        page.do("look", width=width, dark=dark)
        faults += [f"{name}, {look}: {one}" for one in page.do("violations")]
        if page.do("evaluate", "document.documentElement.scrollWidth > innerWidth"):
            faults.append(f"{name}, {look}: is wider than its window")
        if folder := os.environ.get("PAGE_SCREENSHOTS"):
            page.do("screenshot", os.path.join(folder, f"{name}-{look}.png"))
    return faults


@case("sqlite")
def test_every_view_is_accessible_in_light_and_dark_and_on_a_phone(database):
    with campus_and_browser(database, ALL_FEATURES) as (campus, browser):
        campus.invent_last_week()
        campus.add(WORKSHOP, "dana-laptop")
        page = open_page(campus, browser)
        # The keyboard alone finds a printer and reserves its address.
        page.is_at("Overview")
        page.do("press", "/")
        page.do("type", "printer-1\n")
        for role, name in (("link", campus.named("printer-1").mac), ("link", f"Reserve {campus.named('printer-1').address}"),
                           ("button", "Review change")):
            page.role(role, name).do("see")
            tab_to(page, name)
            page.do("press", "Enter")
        page.role("dialog").shows("hostname: printer-1")
        faults = looks_right(page, "review")
        page.do("type", "by the stairs\n")
        page.card("Reservations").shows("printer-1")
        page.press("Close")
        page.go(f"device?hw-address={campus.named('laptop-2').mac}").press("Watch live")
        until(lambda: setattr(campus.named("laptop-2"), "due", 0) or "DHCPACK" in page.card("Trace").text(), PATIENCE,
              "the trace of a renewal", pause=1)
        page.go("pools").row("Workshop").shows("full now")
        page.row("Guest Wi-Fi").shows("in about")
        for name, (link, heading) in views_of(campus).items():
            page.go(link).is_at(heading)
            faults += looks_right(page, name)
        expect(not faults, "\n".join(faults))
        page.had_no_problems()


def tab_to(page: Tab, name: str) -> None:
    for _ in range(50):
        page.do("press", "Tab")
        if page.do("evaluate", "document.activeElement.ariaLabel ?? document.activeElement.innerText") == name:
            return
    expect(False, f"the Tab key does not reach {name}")
