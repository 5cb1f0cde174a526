"""Single sign-on in Chromium, behind a balancer without affinity, and the page of a user with some subnets."""
from access.provider import Provider
from access.site import PASSWORD, PORT, AccountsLab
from lab.cases import case
from lab.claims import expect
from lab.lab import SERVER_NETWORK
from lab.process import PYTHON
from page import balancer
from page.browser import Browser, Tab
from page.test_page_accounts import BALANCER, PREFIX, fill_account
from page.test_web_page import looks_right

SUBNETS = [{"id": number, "subnet": f"{network}.0/24", "pools": [{"pool": f"{network}.10 - {network}.99"}]}
           for number, network in ((1, "192.0.2"), (2, "203.0.113"))]


def sign_on(page: Tab, user: str) -> None:
    page.press("Log in with Example ID")
    page.field("Your name").fill(user)
    page.press("Continue")


def works_in_the_branch(page: Tab) -> list[str]:
    page.is_at("Pools")
    page.shows("192.0.2.0/24")
    for hidden in ("203.0.113", "Overview", "Other servers", "Revisions"):
        page.lacks(hidden)
    faults = looks_right(page, "limited")
    page.follow("192.0.2.0/24")
    page.card("Address map").shows("1 leased")
    page.role("checkbox", "Select 192.0.2.20").click()
    page.press("Block 1")
    page.role("dialog").shows("DROP")
    page.confirm("Back")
    page.search("pc")
    page.lacks("pc-headquarters")
    page.follow("pc-branch")
    page.is_at("pc-branch")
    page.follow("Reserve 192.0.2.20")
    page.press("Review change")
    page.apply("192.0.2.20")
    page.follow("Reservations")
    page.card("Your IPv4 subnets").follow("192.0.2.0/24")
    page.shows("pc-branch")
    return faults


@case()
def test_a_help_desk_signs_on_and_sees_only_its_branch() -> None:
    with AccountsLab("sqlite") as lab:
        url = f"http://{BALANCER}{PREFIX}"
        provider = Provider(lab, f"{url}/")
        east, west = lab.open(2, provider.socket(), subnet4=SUBNETS, hosts_databases=[lab.database.configuration()])
        for number, (address, name) in enumerate((("192.0.2.20", "pc-branch"), ("203.0.113.20", "pc-headquarters"))):
            lab.kim.ask(east, "lease4-add", {"ip-address": address, "hw-address": f"02:00:00:00:00:0{number}", "hostname": name})
        arguments = [*PYTHON, balancer.__file__, PORT, PREFIX, east.address, west.address]
        lab.own(lab.host("balancer", 78).start("http", arguments)).wait_for("listening")
        browser = lab.own(Browser(lab.host("desk", 77)))

        guest = browser.open(url).go()
        sign_on(guest, "guest")
        guest.shows("is in none of the groups")
        faults = looks_right(guest, "sign-on")
        dana = browser.open(url).go()
        sign_on(dana, "dana")
        faults += works_in_the_branch(dana)
        # An old link from the provider leaves her session alone.
        dana.do("go", f"{url}/?code=old&state=old")
        dana.is_at("Pools")
        dana.press("Log out")
        dana.role("button", "Log in with Example ID").do("see")

        noor = browser.open(url).go("audit")
        sign_on(noor, "Noor")
        noor.is_at("Audit trail")
        expect(noor.do("evaluate", "location.search") == "", "the code stays in the address bar")
        fill_account(noor, "lee", "operator", PASSWORD)
        noor.field("Only subnets within").fill("203.0.113.0/24, 10.0.0.0/8")
        noor.confirm("Add")
        noor.shows("This frontend has no subnet in 10.0.0.0/8")
        lee = browser.open(url).go().log_in("lee", PASSWORD)
        lee.shows("203.0.113.0/24")
        lee.lacks("192.0.2.")
        lee.had_no_problems()
        west.stop()
        refused = lab.trail("outcome = 'refused' AND user_name IN ('dana', 'lee')", "action_name")
        problems = [one for one in dana.do("problems") + noor.do("problems") if not one.startswith(f"asked {provider.issuer}")]
        expect(not refused + problems + faults, f"the page has sent {refused}, and has {problems + faults}")


@case()
def test_a_user_signs_on_although_the_provider_refuses_a_scope_that_it_lists() -> None:
    """As with Keycloak, if only another client has the scope groups, and a mapper puts ours into the ID token."""
    with AccountsLab("sqlite") as lab:
        url = f"http://{SERVER_NETWORK[11]}:{PORT}"
        provider = Provider(lab, f"{url}/", scope="openid profile")
        provider.forge(claims={"groups": ["noc"]})
        lab.open(1, provider.socket())
        page = lab.own(Browser(lab.host("desk", 77))).open(url).go()
        sign_on(page, "Noor")
        page.shows("Overview")
