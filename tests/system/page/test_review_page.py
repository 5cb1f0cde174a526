"""The page's review of a change, and its undo."""
from typing import Any

from configuration import cluster
from lab import PATIENCE, until
from lab.campus import ALL_FEATURES
from lab.cases import case
from lab.claims import expect
from lab.control import ask
from page.settings_site import open_site
from page.test_web_page import USERS, campus_and_browser, looks_right, open_page

RECORD_COMMANDS = """{ const plain = fetch; window.sent = [];
    window.fetch = (url, request) => (sent.push(JSON.parse(request.body)), plain(url, request)); } null"""


@case("sqlite")
def test_deleting_a_subnet_shows_its_leases_first_and_offers_to_delete_them(database: str) -> None:
    with campus_and_browser(database, ALL_FEATURES, frontends=1) as (campus, browser):
        frontend = campus.frontends[0]

        def result_of(command: str, **arguments: object) -> int:
            return ask(frontend.host, campus.url(frontend), command, "-u", f"admin:{USERS['admin']}",
                       arguments=arguments)["result"]

        result_of("subnet4-add", subnet4=[{"id": 30, "subnet": "10.30.0.0/24", "pools": [{"pool": "10.30.0.0/25"}]}])
        result_of("lease4-add", **{"ip-address": "10.30.0.7", "hw-address": "02:30:00:00:00:07"})
        page = open_page(campus, browser)
        page.go("subnet/edit?family=4&id=30")
        page.press("Delete…")
        page.role("dialog").role("checkbox").click()
        page.apply("takes the addresses of 1 live lease", "10.30.0.7", "leaves 1 live lease behind")
        until(lambda: result_of("lease4-get", **{"ip-address": "10.30.0.7"}) == 3, PATIENCE, "the page to delete the lease")
        page.had_no_problems()


@case("sqlite")
def test_an_earlier_revision_is_found_by_its_object_and_undone_alone(database: str) -> None:
    with campus_and_browser(database, ALL_FEATURES, frontends=1) as (campus, browser):
        frontend = campus.frontends[0]

        def send(command: str, arguments: dict[str, Any]) -> dict[str, Any]:
            return ask(frontend.host, campus.url(frontend), command, "-u", f"admin:{USERS['admin']}", arguments=arguments)

        subnet = {"id": 30, "subnet": "10.30.0.0/24"}
        send("subnet4-add", {"subnet4": [subnet]})
        send("subnet4-update", {"subnet4": [subnet | {"valid-lifetime": 77}]})
        hosts = [{"subnet-id": 30, "hw-address": f"0230.0000.{one:04x}", "ip-address": f"10.30.0.{one}"} for one in range(1, 201)]
        send("config-apply", {"commands": [{"command": "reservation-add", "arguments": {"reservation": one}} for one in hosts]})
        page = open_page(campus, browser).go("revisions")
        page.row("Revision 3").shows("Stores 200 DHCPv4 reservations.")
        page.card("Difference between 2 and 3").shows("10.30.0.25")
        top = page.do("evaluate", "document.querySelector('table').getBoundingClientRect().top + scrollY")
        expect(top < 1000, f"the differences push the list of revisions down to {top} pixels")
        page.press("Revert to revision 1")
        page.role("dialog").shows("Removes 200 DHCPv4 reservations from the database, and changes DHCPv4 subnet 30.",
                                  "Show 201 differences")
        faults = looks_right(page, "revert")
        page.confirm("Back")
        page.press("Undo revision 1")
        page.shows("revision 2 has changed DHCPv4 subnet 30")
        page.press("Close")

        page.go("reservation?edit=1&family=4&subnet=30&hw-address=0230.0000.0007").follow("Show changes")
        page.card("Difference between 2 and 3").shows("10.30.0.7")
        page.lacks("10.30.0.8")
        page.go("subnet?type=V4&id=30").is_at("10.30.0.0/24")
        page.follow("Show changes")
        page.card("Difference between 1 and 2").shows("valid-lifetime: 77")
        page.lacks("Revision 3")
        faults += looks_right(page, "object-history")
        page.press("Undo revision 2")
        page.apply("Changes DHCPv4 subnet 30.")
        page.row("Revision 4").shows("undo revision 2")
        expect(send("pool-get", {"type": "V4", "subnet-id": 30})["arguments"]["subnet"] == subnet, "the lease time has stayed")
        expect(len(send("reservation-get-all", {"subnet-id": 30})["arguments"]["hosts"]) == 200, "reservations are lost")
        expect(not faults, "\n".join(faults))
        page.had_no_problems()


@case("sqlite")
def test_an_override_of_the_file_is_summarized_once_and_not_as_a_new_object(database: str) -> None:
    with open_site(database, {}) as site:
        subnet = cluster.client_subnet(site.lab, 4) | {"valid-lifetime": 77}
        cluster.send(site.frontend, "subnet4-update", {"subnet4": [subnet]})
        page = site.page.go("revisions")
        page.row("Revision 1").shows("Stores DHCPv4 subnet 1.")
        page.do("evaluate", RECORD_COMMANDS)

        def polls() -> list[dict[str, Any]]:
            page.do("evaluate", "document.dispatchEvent(new Event('visibilitychange'))")
            return [one["arguments"] for one in page.do("evaluate", "sent") if one["command"] == "config-log"]

        until(lambda: len(polls()) >= 3, PATIENCE, "the page to poll")
        expect(not any("summary" in one for one in polls()), "the page asks for the same summaries again")
        page.press("Undo revision 1")
        page.apply("Removes DHCPv4 subnet 1 from the database.", "it stays, and their version applies again", "no longer stored")
        page.row("Revision 2").shows("Removes DHCPv4 subnet 1 from the database.")
