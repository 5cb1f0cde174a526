"""A frontend that gets more than it can answer hands messages to the others."""
import json
import os
import pathlib
import signal
import sys
from typing import Any

from deploy.relays import DISCOVER
from deploy.test_backups import lease
from lab.cases import case
from lab.claims import expect
from lab.lab6 import SERVERS
from lab.process import PATIENCE, until
from lab.programs import BIN
from lab.wire import dhcp
from page.browser import Browser
from page.test_web_page import looks_right
from sharing.site import SHARED4, SHARED6, SharedSite
from week.site import HOOK

CLIENTS = 20_000
ACKS, REPLIES = 'packets_sent_total{family="ipv4",type="ack"}', 'packets_sent_total{family="ipv6",type="reply"}'
DUID = {"type": "EN", "enterprise-id": 32473, "identifier": "0a0b0c0d", "persist": False}


class StormSite(SharedSite):
    """The relay's host plays the clients, in the frontends' own network."""
    def settings(self, name: str) -> dict[str, Any]:
        settings = super().settings(name)
        settings["Dhcp4"]["subnet4"] = [{"id": 1, "subnet": "10.0.0.0/8", "pools": [{"pool": "10.0.0.0/12"}],
                                         "relay": {"ip-addresses": ["198.51.100.2"]}}]
        settings["Dhcp4"]["control-sockets"] = [settings["Dhcp4"].pop("control-socket"), {"socket-type": "http"}]
        # dhcpload knows only addresses of 2001:db8::/96.
        settings["Dhcp6"].update({"server-id": DUID, "subnet6": [
            {"id": 1, "subnet": "2001:db8::/32", "pools": [{"pool": "2001:db8::a00:0/108"}]}]})
        for family in settings.values():
            family["loggers"] = [{"name": name, "severity": severity, "output_options": [{"output": "stdout"}]}
                                 for name, severity in (("kea-dhcp4", "INFO"), ("kea-dhcp4.leases", "WARN"))]
        return settings

    def load(self, server: str, *more: Any, window: int = 3000) -> Any:
        self.loads += 1
        own = [f"{SERVERS}2", "--server-duid", "000200007ed90a0b0c0d"] if ":" in server else ["198.51.100.2"]
        return self.own(self.relay_host.start(f"load{self.loads}", [
            os.path.join(BIN, "dhcpload"), "--local", *own, "--server", server, "--series", self.loads, "--window", window,
            *more]))

    def counter(self, frontend: Any, name: str) -> float:
        page = frontend.host.run("curl", "--silent", "--max-time", PATIENCE, "http://127.0.0.1:8000/metrics")
        return float(next(line for line in page.splitlines() if line.startswith(f"leasehold_{name} ")).split()[-1])


def counted(load: Any) -> dict[str, Any]:
    expect(load.wait(4 * PATIENCE) == 0, load.output())
    return dict(json.loads(load.output().splitlines()[-1]))


@case("postgres", soak=("mariadb",))
def test_a_storm_is_shared_in_both_families_and_a_light_load_is_not(database: str) -> None:
    with StormSite(database) as site:
        site.add(3)
        holders = site.spread(SHARED4, SHARED6)
        idle, = (one for one in site.frontends if one not in holders)
        expect(counted(site.load(SHARED4, "--tries", 30, "--seconds", 1, window=64))["done"] > 0, "no client has a lease")
        expect(site.counter(holders[0], "messages_handed_over_total") == 0, "the holder has split a light load")
        shares = {one["name"]: one["share"] for one in site.ask(holders[0], "cluster-status")["members"]}
        expect(shares[holders[0].name] == 1 and shares[idle.name] == 0, f"the shares are {shares}")

        # A frontend's own address stands for one of keepalived or anycast.
        for server, first, counter in ((SHARED4, idle, ACKS), (SHARED6, idle, REPLIES),
                                       (idle.address, holders[1], ACKS)):
            before = site.counter(first, counter)
            said = counted(site.load(server, "--mode", "storm", "--clients", CLIENTS, "--seconds", PATIENCE))
            expect(said["done"] == CLIENTS, f"through {server}: {said}")
            expect(site.counter(first, counter) > before, f"{first.name} has not helped with the storm at {server}")
        rows = site.database.rows(f"SELECT count(*) FROM {'leasehold.' * (database == 'postgres')}lease WHERE state = 0")
        expect(int(rows[0][0]) >= 3 * CLIENTS, f"the database has {rows} leases")


@case("postgres")
def test_the_holder_answers_what_a_frozen_helper_has_got(database: str) -> None:
    with StormSite(database) as site:
        site.shared = [SHARED4]
        site.add(2)
        holder = site.holder(SHARED4)
        helper, = (one for one in site.frontends if one is not holder)
        # These clients ask only once, so a message that nobody takes back is lost.
        load = site.load(SHARED4, "--seconds", 4 * PATIENCE, "--timeout-ms", 1000 * PATIENCE)
        until(lambda: site.counter(helper, ACKS), PATIENCE, "the helper to answer", pause=0.05)
        helper.process.freeze()
        until(lambda: site.counter(holder, "messages_taken_back_total"), PATIENCE, "the holder to take work back", pause=0.05)
        load.send(signal.SIGINT)  # under a lasting overload, the backlog would let its messages expire
        said = counted(load)
        expect(said["offers_missed"] + said["acks_missed"] == 0, f"messages were lost: {said}")

        helper.process.send(signal.SIGCONT)
        before = site.counter(helper, ACKS)
        site.load(SHARED4, "--seconds", 4 * PATIENCE)
        until(lambda: site.counter(helper, ACKS) > before + 3000, PATIENCE, "the helper to return", pause=0.05)


@case("sqlite")
def test_a_client_that_only_the_holder_cannot_answer_is_served_by_another_frontend(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = [SHARED4]
        fault = os.path.join(site.directory, "fault")
        for number in (1, 2):
            settings = site.settings(f"frontend{number}")
            settings["Dhcp4"]["cluster"]["max-ack-delay"] = 1000
            settings["Dhcp4"]["packet-hook"] = {"program": sys.executable, "arguments": ["-I", "-S", "-c", HOOK, fault],
                                                "on-failure": "drop"}
            site.frontend(settings).start()
        holder = site.holder(SHARED4)
        pathlib.Path(fault).write_text(os.readlink(holder.host.path), encoding="ascii")
        relay = site.shared_relays()[0]
        kind, _ = relay.ask(1, [(dhcp.TYPE, DISCOVER)], seconds=PATIENCE)  # it always says that it has waited 0 s
        expect(kind == b"\x02" and relay.sources == {(SHARED4, 67)}, f"the answer was {kind!r} from {relay.sources}")
        expect("LEASEHOLD_HOOK" in holder.output() and site.holder(SHARED4) is holder, "the holder's hook has not failed")


@case("sqlite", "postgres", "mariadb")
def test_relays_are_listed_with_their_subnets_and_the_frontends_that_hear_them(database: str) -> None:
    with SharedSite(database) as site:
        site.add(2)
        holders = site.spread(SHARED4, SHARED6)
        lease(site.shared_relays(), range(3))
        wanted = [("198.51.100.2", ["192.0.2.0/24"], [holders[0].name]), (f"{SERVERS}2", ["2001:db8:1::/64"], [holders[1].name])]

        def listed() -> bool:
            relays = site.ask(holders[0], "relay-list")["relays"]
            return all(one["messages-per-minute"] > 0 for one in relays) and wanted == [
                (one["relay"], [each["subnet"] for each in one["subnets"]], [each["name"] for each in one["frontends"]])
                for one in relays]

        until(listed, PATIENCE, f"relay-list to show {wanted}", pause=0.3)
        schema = "leasehold." if database == "postgres" else ""
        rows = site.database.rows(f"SELECT relay, subnet_ids, frontends FROM {schema}relay_status "
                                  "WHERE messages_per_minute > 0 ORDER BY family")
        expect([list(map(str, row)) for row in rows] == [[relay, "1", names[0]] for relay, _, names in wanted],
               f"the view has {rows}")


@case("sqlite")
def test_the_page_and_the_metrics_show_holders_and_relays(database: str) -> None:
    with StormSite(database) as site:
        frontend, = site.add()
        site.holder(SHARED6)
        counted(site.load(SHARED4, "--seconds", 1, "--rate", 50))
        expect(site.counter(frontend, f'shared_address_held{{address="{SHARED6}"}}') == 1, "the metric lacks the holder")
        expect(site.counter(frontend, 'relay_messages_total{relay="198.51.100.2"}') > 0, "the metric lacks the relay")
        until(lambda: site.ask(frontend, "relay-list")["relays"], PATIENCE, "the relay to be listed", pause=0.3)
        page = site.own(Browser(frontend.host)).open("http://127.0.0.1:8000").go("")
        page.card("Frontends").row(frontend.name).shows(f"holds {SHARED4}", f"holds {SHARED6}")
        page.follow("Relays")
        page.row("198.51.100.2").shows("10.0.0.0/8", frontend.name)
        expect(not (faults := looks_right(page, "relays")), f"the view has faults: {faults}")
