"""cluster.shared-addresses: who holds an address, and what clients and relays notice when that changes."""
import signal
import socket
import time

from deploy.relays import Relay4
from deploy.test_backups import lease
from lab.cases import case
from lab.claims import expect
from lab.lab import Lab
from lab.lab6 import give_ipv6
from lab.network import Namespace
from lab.process import PATIENCE, until
from lab.relay import Relay as DhcRelay
from sharing.site import SHARED4, SHARED6, SharedSite, gap_after


@case("postgres", soak=("sqlite", "mariadb"))
def test_the_addresses_answer_again_after_a_kill_a_freeze_and_a_stop(database: str) -> None:
    with SharedSite(database) as site:
        site.add(3)
        relays = site.shared_relays()
        site.spread(SHARED4, SHARED6)
        lease(relays, range(3))
        expect(relays[0].server_id == socket.inet_aton(SHARED4), f"the server identifier is {relays[0].server_id.hex()}")

        killed, since = site.holder(SHARED4), time.monotonic()
        killed.kill()
        gap_after("the holder of IPv4 is killed", relays, since)
        killed.start()

        frozen, since = site.spread(SHARED4, SHARED6)[1], time.monotonic()
        frozen.process.freeze()
        gap_after("the holder of IPv6 is frozen", relays, since)
        heir = site.holder(SHARED6, besides=frozen)
        frozen.process.send(signal.SIGCONT)
        frozen.process.wait_for("SHARED_ADDRESS_RELEASED .* stood still")
        expect(site.holder(SHARED6) is heir, "the frontend that was frozen has taken its address back")

        stopped, since = site.holder(SHARED4), time.monotonic()
        expect(stopped.stop() == 0 and stopped not in site.holders(SHARED4), "a frontend has ended with the address")
        gap_after("the holder of IPv4 is stopped", relays, since)
        lease(relays, range(3, 5))
        expect([relay.sources for relay in relays] == [{(SHARED4, 67)}, {(SHARED6, 547)}], "an answer came from elsewhere")
        shown = site.ask(site.running()[0], "cluster-status")["shared-addresses"]
        expect([one["address"] for one in shown] == [SHARED4, SHARED6], f"cluster-status shows {shown}")


@case("sqlite")
def test_a_real_client_renews_by_unicast_after_its_frontend_has_died(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = [SHARED4]
        site.add(2)
        site.own(DhcRelay(site.relay_host, [SHARED4]))
        first = site.holder(SHARED4)
        client = site.client("udhcpc", "alice").start()
        bound = client.wait_for("bound")
        first.kill()
        site.holder(SHARED4, besides=first)
        capture = site.capture()
        client.renew()
        expect(client.wait_for("renewed")["address"] == bound["address"], "the client has another address")
        capture.stop()
        ways = {(one.source, one.destination) for one in capture.messages()}
        expect(ways == {(bound["address"], SHARED4), (SHARED4, bound["address"])}, f"the renewal went by {ways}")


@case("postgres")
def test_a_holder_without_its_database_gives_way_unless_all_have_lost_it(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = [SHARED4]
        site.add(2)
        relay, first = site.shared_relays()[0], site.holder(SHARED4)
        relay.lease(1)
        first.host.run("ip", "route", "add", "unreachable", "198.51.100.5")
        relay.renew_all()
        second = site.holder(SHARED4, besides=first)
        first.host.run("ip", "route", "del", "unreachable", "198.51.100.5")
        until(lambda: site.health(second).startswith("OK"), 2 * PATIENCE, "both frontends to serve", pause=0.2)

        site.database.stop()
        until(lambda: not any(one["database"] for one in site.ask(second, "cluster-status")["members"]), PATIENCE,
              "both frontends to notice", pause=0.2)
        site.database.start()
        relay.renew_all()
        expect("SHARED_ADDRESS_RELEASED" not in second.output(), "the address has moved during a common outage")


@case("sqlite")
def test_an_address_that_a_stranger_uses_is_reported_and_taken_only_when_it_has_gone(database: str) -> None:
    with SharedSite(database) as site:
        stranger = site.host("stranger", 67)
        frontend, = site.add()
        for address in (SHARED4, SHARED6):
            text = f"the host {stranger.hwaddr('eth0')} uses the shared address {address}"
            until(lambda text=text: text in site.health(frontend), PATIENCE, f"health to say that {text}", pause=0.2)
        expect("SHARED_ADDRESS_TAKEN" not in frontend.output(), "the frontend has taken a stranger's address")
        stranger.run("ip", "address", "flush", "dev", "eth0", "scope", "global")
        lease(site.shared_relays(), range(1))
        until(lambda: site.health(frontend).startswith("OK"), PATIENCE, "the alarm to end", pause=0.2)

        stranger.address("eth0", f"{SHARED4}/24")
        until(lambda: "uses the shared address" in site.health(frontend), PATIENCE, "the holder to notice", pause=0.2)


@case("sqlite")
def test_the_usual_mistakes_are_named_and_leave_the_host_as_it_is(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = ["198.51.100.11", "203.0.113.67", "198.51.100.68 dev eth7"]
        first, = site.add()
        for text in ("198.51.100.11: this host already has it on eth0", "no interface of this host is in its network",
                     "this host has no interface eth7"):
            until(lambda text=text: text in site.health(first), PATIENCE, f"health to say {text!r}", pause=0.2)
        expect("valid_lft forever" in first.host.run("ip", "-4", "address", "show", "eth0"), "the host's address expires")
        first.stop()

        site.shared = [SHARED4]
        second, = site.add(prefix=["setpriv", "--bounding-set=-net_admin"])
        until(lambda: "lacks CAP_NET_ADMIN" in site.health(second), PATIENCE, "health to name the capability", pause=0.2)
        third, = site.add()
        expect(site.holder(SHARED4) is third, "a frontend without the capability holds the address")


@case("sqlite")
def test_a_reload_adds_and_removes_an_address(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = []
        frontend, = site.add()
        for shared in ([SHARED4], [SHARED6], []):
            site.shared = shared
            frontend.configure(site.settings(frontend.name))
            frontend.process.send(signal.SIGHUP)
            until(lambda shared=shared: [one for one in (SHARED4, SHARED6) if site.holders(one)] == shared, PATIENCE,
                  f"the frontend to hold {shared}", pause=0.1)


@case("postgres")
def test_two_holders_give_no_address_twice_and_one_gives_way_when_they_meet(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = [SHARED4]
        site.add(2)
        relay, first = site.shared_relays()[0], site.holder(SHARED4)
        second, = (one for one in site.frontends if one is not first)
        first.host.run("ip", "route", "add", "blackhole", second.address)
        until(lambda: "check gossip between the two" in site.health(second), PATIENCE, "the link to be a witness", pause=0.2)
        expect(site.holders(SHARED4) == [first], "the loss of gossip alone has made a second holder")

        def isolate(state: str) -> None:
            for one in site.frontends:
                site.server_link.namespace.run("bridge", "link", "set", "dev", one.name, "isolated", state)

        isolate("on")
        until(lambda: len(site.holders(SHARED4)) == 2, PATIENCE, "both frontends to hold the address", pause=0.2)
        for client in range(20):
            hardware = site.frontends[client % 2].host.hwaddr("eth0")
            site.relay_host.run("ip", "neighbour", "replace", SHARED4, "lladdr", hardware, "dev", "servers0", "nud", "stale")
            relay.lease(client)
        isolate("off")
        first.host.run("ip", "route", "del", "blackhole", second.address)
        site.holder(SHARED4)
        relay.renew_all()
        until(lambda: site.health(first).startswith("OK"), PATIENCE, "the alarms to end", pause=0.2)


@case("sqlite")
def test_clients_on_the_link_are_told_the_shared_address_by_every_frontend(database: str) -> None:
    with Lab(database, direct=True) as lab:
        lab.start_frontends(2, cluster={"shared-addresses": ["192.0.2.67"]})
        capture = lab.capture()
        for number in range(6):
            lab.client("udhcpc", f"client{number}").start().wait_for("bound")
        capture.stop()
        answers = capture.messages("ACK")
        expect({one.server_id for one in answers} == {"192.0.2.67"}, f"the answers were {answers}")
        expect(all(one.address != "192.0.2.67" for one in lab.database.leases()), "a client has the shared address")


@case("sqlite")
def test_frontends_without_an_address_on_the_link_serve_it_and_the_networks_behind_its_router(database: str) -> None:
    with SharedSite(database) as site:
        site.shared = ["192.0.2.67/24 dev lan0 via 192.0.2.1", "2001:db8:1::67/64 dev lan0"]
        for number in (1, 2):
            settings = site.settings(f"frontend{number}")
            settings["Dhcp4"]["interfaces-config"] = {"interfaces": ["eth0", "lan0"]}
            settings["Dhcp6"]["interfaces-config"] = {"interfaces": ["lan0"]}
            settings["Dhcp4"]["subnet4"].append({"id": 2, "subnet": "203.0.113.0/24", "pools": [{"pool": "203.0.113.64/26"}]})
            frontend = site.frontend(settings)
            site.client_link.plug_in(frontend.host, "lan0", address=f"169.254.67.{number}/24")
            give_ipv6(frontend.host, "lan0")
            frontend.start()
        far_relay = site.own(Namespace("far-relay", site.directory))
        site.router.ip(f"link add far0 type veth peer name servers0 netns {far_relay.holder.pid}", "link set far0 up",
                       "address add 203.0.113.1/24 dev far0")
        far_relay.ip("link set servers0 up", "address add 203.0.113.2/24 dev servers0", "route add default via 203.0.113.1")
        relay = site.own(Relay4(far_relay, "203.0.113.2", "203.0.113.2", ["192.0.2.67"]))
        relay.lease(1)
        near, near6 = site.client("udhcpc", "alice").start(), site.client("dhclient -6", "bob").start()
        address = near.wait_for("bound")["address"]
        near6.got()

        holder = site.holder("192.0.2.67")
        holder.kill()
        relay.renew_all()
        near.renew()
        expect(near.wait_for("renewed")["address"] == address, "the client has another address")
        expect("192.0.2." not in holder.host.run("ip", "route", "show", "dev", "lan0"), "a dead holder keeps its routes")


@case("postgres")
def test_a_frontend_with_a_new_name_replaces_exactly_one_that_has_crashed(database: str) -> None:
    with SharedSite(database) as site:
        survivor, *doomed = site.add(3)
        for one in doomed:
            one.kill()
        site.add()[0].process.wait_for("LEASEHOLD_CLUSTER_REPLACED")
        until(lambda: site.health(survivor).count("does not answer") == 1, PATIENCE, "one alarm to stay", pause=0.2)
        site.add()
        until(lambda: site.health(survivor).startswith("OK"), PATIENCE, "the alarms to end", pause=0.2)
