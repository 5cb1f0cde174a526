"""Frontends learn of other DHCP servers from the requests of clients."""
import re
import time

from devices.cluster import Cluster
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from page.test_answers import site_of

ROGUE = "192.0.2.99"


def alerts_of(lab: Lab) -> list[str]:
    pages = "".join(one.host.run("curl", "--silent", "--max-time", PATIENCE, "http://127.0.0.1:8000/metrics")
                    for one in lab.frontends)
    return re.findall(r'^leasehold_unexpected_servers\{family="ipv4"\} (\d+)', pages, re.M)


@case("postgres", soak=("mariadb",))
def test_every_frontend_reports_a_real_dnsmasq_within_a_minute(database: str) -> None:
    with Lab(database, pool_size=1, direct=True) as lab:
        cluster = Cluster(lab)
        # This client names one of our frontends. It also fills the pool, so that dnsmasq wins the next one.
        lab.client("udhcpc", "first").start().wait_for("bound")
        lab.squatter(ROGUE).start("dnsmasq", [
            "dnsmasq", "--no-daemon", "--no-ping", "--conf-file=/dev/null", "--port=0", "--leasefile-ro",
            "--dhcp-range=192.0.2.150,192.0.2.150"]).wait_for("IP range")
        lab.client("udhcpc", "second").start().wait_for("bound")
        leased = time.monotonic()
        until(lambda: alerts_of(lab) == ["1", "1"], 60, "the alert of both frontends")
        print(f"reported after {time.monotonic() - leased:.0f} s")
        [server] = cluster.ask("other-server-list")["servers"]
        seen = [server[key] for key in ("server", "subnet-id", "client", "ip-address", "alert")]
        expect(seen == [ROGUE, 1, "hw-address=02:00:00:00:00:02", "192.0.2.150", True], f"the list has {server}")
        until(lambda: ROGUE in str(cluster.ask("cluster-log")), PATIENCE, "the event")

        cluster.ask("remote-global-parameter4-set", {"server-tags": ["all"], "parameters": {"expected-servers": [ROGUE]}})
        until(lambda: alerts_of(lab) == ["0", "0"], PATIENCE, "the end of the alert")
        expect(cluster.ask("other-server-list", number=1)["servers"][0]["expected"], "the server is not expected")


@case("mariadb", soak=("sqlite",))
def test_only_a_chosen_server_counts_and_no_override_of_a_relay(database: str) -> None:
    with site_of(database) as site:
        # Each of two relays overrides the identifier with its own address, and both forward the request (RFC 5107).
        offer = site.say(4, "DISCOVER client=1 o.82=0b04c0000203")
        site.say(4, f"REQUEST client=1 server=192.0.2.3 requested={offer['yiaddr']} o.82=0b04c0000204")
        site.say(4, "RELEASE client=2 server=192.0.2.98 ciaddr=192.0.2.151")
        site.say(4, "REQUEST client=2 server=192.0.2.97 ciaddr=192.0.2.151")
        site.say(4, "RELEASE client=4 server=$server ciaddr=192.0.2.152 o.82=0b04c0000263")
        site.say(6, "RENEW client=2 server=00030001020000000098 na.1=2001:db8:1::98")
        site.say(4, f"REQUEST client=3 server={ROGUE} requested=192.0.2.150")
        site.say(6, "REQUEST client=3 server=00030001020000000099 na.1=2001:db8:1::99")
        wanted = [ROGUE, "00:03:00:01:02:00:00:00:00:99"]

        def listed() -> list[str]:
            return [one["server"] for one in site.ask("other-server-list")["servers"]]

        until(lambda: set(wanted) <= set(listed()), 60, "both servers")
        expect(listed() == wanted, f"the servers are {listed()}")


@case("postgres")
def test_a_frontend_that_cannot_record_servers_gives_no_all_clear(database: str) -> None:
    with site_of(database) as site:
        until(lambda: alerts_of(site.lab) == ["0"], PATIENCE, "the metric")
        tables = "leasehold.other_server, leasehold.device_sighting"
        site.lab.database.sql(f"REVOKE ALL ON {tables} FROM leasehold")
        site.lease4(1, "192.0.2.10")
        until(lambda: all(f"cannot {task}" in site.lines("events") for task in ("record other", "update the list")), PATIENCE,
              "a warning for each list")
        expect(alerts_of(site.lab) == [], "the metric still counts no server")

        def troubles() -> list[str]:
            return [one["part"] for one in site.ask("cluster-status")["members"][0].get("troubles", [])]

        until(lambda: troubles() == ["devices"] * 2, 60, "a trouble for each list", pause=0.5)
        site.lab.database.sql(f"GRANT ALL ON {tables} TO leasehold")
        until(lambda: not troubles(), PATIENCE, "the end of the troubles", pause=0.5)
