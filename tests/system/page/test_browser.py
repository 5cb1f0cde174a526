"""The lab's browser, on which the other cases of the page rely."""
from lab.cases import case
from lab.claims import expect
from page.browser import Browser
from page.test_answers import site_of


@case("sqlite")
def test_the_browser_opens_only_when_its_hosts_addresses_are_settled(database: str) -> None:
    """If an address changes while the page loads, Chromium aborts its connections, and the page stays blank."""
    with site_of(database) as site:
        host = site.frontend.host
        host.run("sysctl", "-w", "net.ipv6.conf.eth0.accept_dad=1", "net.ipv6.conf.eth0.dad_transmits=4")
        host.run("ip", "address", "add", "fe80::99/64", "dev", "eth0")
        browser = site.lab.own(Browser(host))
        unsettled = host.run("ip", "-6", "address", "show", "tentative")
        expect("fe80::99" not in unsettled, f"the browser has opened beside {unsettled}")
        browser.open("http://127.0.0.1:8000").go("devices").is_at("Devices")
