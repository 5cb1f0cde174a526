"""Exclusions in the subnet's form, which the page turns into gaps between pools."""
from configuration.cluster import Json, send
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.lab6 import Lab6
from page.browser import Tab
from page.empty_frontend import open_empty_frontend
from page.test_web_page import looks_right


def has_pools(frontend: Frontend, kind: str, wanted: list[Json]) -> None:
    pools = send(frontend, "pool-get", {"type": kind, "subnet-id": 1})["subnet"]["pools"]
    expect(pools == wanted, f"the pools are {pools}, not {wanted}")


def exclude(page: Tab, addresses: str) -> None:
    page.field("Addresses to exclude").fill(addresses)
    page.press("Review change")


@case("sqlite")
def test_a_range_is_excluded_and_given_back(database: str) -> None:
    with Lab6(database) as lab:
        frontend, page = open_empty_frontend(lab, {})
        own = {"client-classes": ["UNKNOWN"], "option-data": [{"name": "domain-name", "data": "guests.example"}]}
        whole = [{"pool": "192.0.2.10 - 192.0.2.199", **own}]
        send(frontend, "subnet4-add", {"subnet4": [{"id": 1, "subnet": "192.0.2.0/24", "pools": whole}]})
        send(frontend, "lease4-add", {"ip-address": "192.0.2.55", "hw-address": "02:00:00:00:00:55"})
        page.go("subnet?type=V4&id=1").follow("Edit subnet")
        page.press("Add exclusion")
        exclude(page, "192.0.2.50 - 192.0.3.59")
        page.error_at("Addresses to exclude", "not inside the subnet")
        exclude(page, "192.0.2.50-192.0.2.59")
        page.apply("192.0.2.55")
        has_pools(frontend, "V4", [{"pool": "192.0.2.10 - 192.0.2.49", **own}, {"pool": "192.0.2.60 - 192.0.2.199", **own}])
        page.card("Settings").shows("192.0.2.10 - 192.0.2.199", "Exclusion", "192.0.2.50 - 192.0.2.59")

        page.follow("Edit subnet")
        shown = [page.field(label).do("value") for label in ("First and last address", "Addresses to exclude")]
        expect(shown == ["192.0.2.10 - 192.0.2.199", "192.0.2.50 - 192.0.2.59"], f"the form shows {shown}")
        expect(not (faults := looks_right(page, "exclusions")), "\n".join(faults))
        page.press("Remove exclusion 1")
        page.press("Review change")
        page.apply()
        has_pools(frontend, "V4", whole)

        send(frontend, "subnet6-add", {"subnet6": [{"id": 1, "subnet": "3fff::/64", "pools": [{"pool": "3fff::100/120"}]}]})
        page.go("subnet/edit?family=6&id=1").press("Add exclusion")
        exclude(page, "3fff::180")
        page.apply()
        has_pools(frontend, "IA_NA", [{"pool": "3fff::100 - 3fff::17f"}, {"pool": "3fff::181 - 3fff::1ff"}])
        page.had_no_problems()
