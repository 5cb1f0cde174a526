"""DNS updates of DHCPv4 against one BIND, with TSIG, an A and a PTR record for each name.

It measures the time from an ACK until the name resolves; the rate at which a backlog drains once BIND is back, beside
kea-dhcp-ddns, which is fed as fast as it works; the frontend's memory with that backlog, less its memory with the same
leases and no updates; the messages that renewals cause; and the rate of new leases with and without updates."""
import argparse
import contextlib
import ipaddress
import json
import socket
import struct
import time
from collections.abc import Callable, Iterator
from typing import Any

from lab import kea_install
from lab.dns import kea_ddns
from lab.dns.devices import Addresses, Devices, device
from lab.dns.servers import DOMAIN, Bind, DnsServer, all_zones_of
from lab.process import PATIENCE, LabError, until
from named import leases
from rig import table
from rig.bench import Bench, say
from rig.meter import peak_mb
from rig.numbers import median, ratio

HELP = "DNS updates: delay, backlog, memory, renewals, and their cost"
DATABASES = ["postgresql"]
HOSTS, RUNS, SECONDS = 2, 3, 3
REVERSE = "10.in-addr.arpa"
# The time between two clients whose delay is measured. It is not a multiple of any period of the keeper.
ARRIVAL_SECONDS = 0.023
POLL_SECONDS = 0.01
# kea-dhcp-ddns drops requests beyond its queue of 1024, and its socket holds little more than 100.
KEA_QUEUE, KEA_BURST = 800, 100
Figures = dict[str, Any]


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--names", type=int, default=100_000, metavar="N", help="in the backlog (100000)")
    parser.add_argument("--samples", type=int, default=500, metavar="N", help="clients whose delay is measured (500)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")


def make_bind(bench: Bench) -> DnsServer:
    bind = Bind(bench.wire.servers[1], bench.family.server_address(1), (DOMAIN, REVERSE))
    bench.stack.callback(bind.clean_up)
    return bind


def names_in(bind: DnsServer) -> int:
    """The PTR record is the last of a name, and each update of a zone adds 1 to its serial."""
    return bind.serial(REVERSE) - 1


def drain_rate(bind: DnsServer, names: int, feed: Callable[[int], None] = lambda _: None) -> float:
    """Names a second, from the first update until all are in the zones. Each poll tells `feed` how many are."""
    done, begun, progressed = 0, 0.0, time.monotonic()
    while done < names:
        feed(done)
        time.sleep(POLL_SECONDS)
        before, done, now = done, names_in(bind), time.monotonic()
        if not begun and (done or bind.serial(DOMAIN) > 1):
            begun = now - POLL_SECONDS
        if done > before:
            progressed = now
        if now > progressed + PATIENCE:
            raise LabError(f"only {done} of {names} names reached BIND")
    return names / (progressed - begun)


def kea_request(number: int) -> bytes:
    """A name change request, as kea-dhcp4 sends it."""
    address = str(ipaddress.ip_address("10.0.0.1") + number)
    text = json.dumps({
        "change-type": 0, "forward-change": True, "reverse-change": True, "ip-address": address,
        "fqdn": f"myhost-{address.replace('.', '-')}.{DOMAIN}.", "dhcid": f"000101{number:064x}",
        "lease-expires-on": "20990101000000", "lease-length": 28800, "conflict-resolution-mode": "check-with-dhcid"}).encode()
    return struct.pack("!H", len(text)) + text


class DnsBench:
    """The measurements on one database. Each begins with empty tables and zones."""

    def __init__(self, chosen: argparse.Namespace, bench: Bench, kind: str, bind: DnsServer) -> None:
        self.chosen, self.bench, self.kind, self.bind = chosen, bench, kind, bind
        self.schema = bench.database(kind).view.removesuffix("lease4")
        self.ddns = kea_ddns.KeaDdns(bench.wire.servers[0], all_zones_of(bind), "WARN")

    def empty_zones(self) -> None:
        self.bind.clean_up()
        self.bind.empty()
        self.bind.start()

    @contextlib.contextmanager
    def serving(self, updates: bool = True, replace_name: str = "always", **more: Any) -> Iterator[Any]:
        """dhcpload sends no names, so the frontend generates them."""
        self.empty_zones()
        self.bench.empty(self.kind)
        if self.kind != "sqlite":
            self.bench.database(self.kind).sql(f"TRUNCATE {self.schema}dns_record; TRUNCATE {self.schema}dns_request")
        settings = {"dhcp_ddns": {"enable-updates": True, "config-file": self.ddns.file},
                    "ddns_qualifying_suffix": DOMAIN, "ddns_replace_client_name": replace_name}
        with self.bench.serving("ours", self.kind, **(settings if updates else {}), **more) as servers:
            yield servers

    def wait_for_records(self, condition: str, count: int) -> None:
        query = f"SELECT count(*) FROM {self.schema}dns_record WHERE {condition}"
        until(lambda: int(self.bench.database(self.kind).rows(query)[0][0]) >= count, 10 * PATIENCE,
              f"{count} records with {condition}")

    def delays(self) -> Figures:
        waiting: dict[str, float] = {}
        delays: list[float] = []
        with self.serving(replace_name="never") as servers, contextlib.ExitStack() as stack:
            relay = Devices(self.bench.wire.client, Addresses(self.bench.family.relay), [Addresses(servers[0].address)])
            stack.callback(relay.clean_up)
            relay.lease(device(4, 1, "first", subnet=2))
            until(lambda: names_in(self.bind), PATIENCE, "the first name")
            begun = time.monotonic()
            while len(delays) < self.chosen.samples:
                number = len(delays) + len(waiting)
                if number < self.chosen.samples and time.monotonic() > begun + number * ARRIVAL_SECONDS:
                    one = device(4, number + 2, f"pc{number}")
                    relay.lease(one)
                    waiting[one.name] = time.monotonic()
                time.sleep(POLL_SECONDS / 2)
                for name in [name for name in waiting if self.bind.lookup(name, "A")]:
                    delays.append(time.monotonic() - waiting.pop(name))
                if waiting and time.monotonic() > min(waiting.values()) + PATIENCE:
                    raise LabError(f"{next(iter(waiting))} does not resolve")
        delays.sort()
        return {"delay_median_ms": 1000 * median(delays), "delay_p99_ms": 1000 * delays[len(delays) * 99 // 100]}

    def fill(self, servers: Any, series: int) -> int:
        """Returns the number of leases."""
        return self.bench.measure(servers, 3600, series, mode="new", window=self.chosen.window, clients=self.chosen.names,
                                  tries=5)["done"]

    def backlog(self) -> Figures:
        series = self.bench.load.next_series()
        with self.serving(updates=False) as servers:
            self.fill(servers, series)
            plain_mb = peak_mb(servers[0].pid)
        with self.serving() as servers:
            self.bind.stop()
            names = self.fill(servers, series)
            self.wait_for_records("1 = 1", names)
            rate = drain_rate(self.bind.start(), names)
            extra_mb = peak_mb(servers[0].pid) - plain_mb
            self.wait_for_records("pending_family = 0", names)

            before = self.bind.datagrams()
            renewals = self.bench.measure(servers, self.chosen.seconds, series, mode="renew", window=self.chosen.window,
                                          clients=names, held_in=self.bench.held_file)["done"]
            # The keeper follows the leases in order, so it has passed the renewals when a later name is there.
            self.bench.measure(servers, PATIENCE, mode="new", window=1, clients=1)
            self.wait_for_records("pending_family = 0", names + 1)
            sent = self.bind.datagrams() - before - 2
        return {"drain_per_second": rate, "extra_mb": extra_mb, "renewals": renewals, "messages_for_renewals": sent}

    def kea_backlog(self) -> Figures:
        self.empty_zones()
        self.bench.kea_versions.add(kea_install.version())
        sent = 0
        with self.ddns.host.open_socket(socket.AF_INET, socket.SOCK_DGRAM) as channel, contextlib.ExitStack() as stack:
            def feed(done: int) -> None:
                nonlocal sent
                for sent in range(sent + 1, min(self.chosen.names, done + KEA_QUEUE, sent + KEA_BURST) + 1):
                    channel.sendto(kea_request(sent), (kea_ddns.ADDRESS, kea_ddns.PORT))

            stack.callback(self.ddns.clean_up)
            self.ddns.start()
            return {"kea_drain_per_second": drain_rate(self.bind, self.chosen.names, feed)}

    def lease_rates(self) -> Figures:
        rates: dict[bool, list[float]] = {False: [], True: []}
        for number in range(self.chosen.runs):
            for updates in (False, True) if number % 2 == 0 else (True, False):
                with self.serving(updates) as servers:
                    rates[updates].append(self.bench.measure(servers, self.chosen.seconds, mode="new", window=self.chosen.window,
                                                             clients=leases.clients(self.chosen))["per_second"])
        return {"leases_per_second": median(rates[False]), "leases_per_second_with_updates": median(rates[True])}


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[Figures, str]:
    bind = make_bind(bench)
    with_kea = not chosen.no_kea and kea_install.has(kea_ddns.PROGRAM)
    found: dict[str, Figures] = {}
    for kind in (kind for kind in chosen.db if kind != "memfile"):
        one, found[kind] = DnsBench(chosen, bench, kind, bind), {}
        for measure in (one.delays, one.backlog, *([one.kea_backlog] if with_kea else []), one.lease_rates):
            figures = measure()
            say(f"{kind}: {table.plain(figures)}")
            found[kind].update(figures)
        own = found[kind]
        own["drain_ratio"] = ratio(own["drain_per_second"], own.get("kea_drain_per_second"))
        own["leases_ratio"] = ratio(own["leases_per_second_with_updates"], own["leases_per_second"])
    rows = {"delay_median_ms": "from the ACK until the name resolves, median ms", "delay_p99_ms": "  99th percentile",
            "drain_per_second": f"a backlog of {chosen.names:,} names, names/s", "kea_drain_per_second": "  kea-dhcp-ddns",
            "drain_ratio": "  ratio", "extra_mb": "  extra memory, MB", "renewals": "renewals",
            "messages_for_renewals": "  DNS messages for them", "leases_per_second": "new leases/s",
            "leases_per_second_with_updates": "  with updates", "leases_ratio": "  ratio"}
    return {"ours": found}, table.text(["", *found], [[words, *(own.get(key) for own in found.values())]
                                                      for key, words in rows.items()])
