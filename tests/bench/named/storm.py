"""A boot storm: all clients ask at once, and repeat their messages until they are answered. The clients of perfdhcp pause
for 1, 2, 4 … s, and those of dhcpload for 4, 8, 16 … s, as in RFC 2131. --seconds is the limit of a storm. Kea's memfile
runs on the machine's Kea and on that of LEASEHOLD_KEA, and the ratio compares with the faster one."""
import argparse
import contextlib
import os
import signal
from collections.abc import Iterator
from typing import Any

from lab import kea_install
from lab.process import PATIENCE, LabError
from rig import perfdhcp, profile, table, workloads
from rig.bench import Bench, say
from rig.load import Load
from rig.meter import peak_mb, socket_drops
from rig.numbers import median, ratio, spread
from rig.servers import kea_threading, machines_kea

HELP = "the time until all clients of a boot storm have a lease"
DATABASES = ["postgresql", "memfile"]
HOSTS, SECONDS = 3, 300
RENEWALS_PER_SECOND, RENEWER_SERIES = 200, 2
Figures = dict[str, Any]


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--clients", type=int, default=100_000, metavar="N", help="(100000)")
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--load", choices=("perfdhcp", "dhcpload"), default="perfdhcp", help="plays the clients (perfdhcp)")
    parser.add_argument("--large-buffer", action="store_true", help="give the sockets of perfdhcp and Kea room for a storm")
    parser.add_argument("--frontends", type=int, choices=(1, 2, 3), default=1,
                        help="of ours; the relay sends each message to all of them. Needs dhcpload (1)")
    parser.add_argument("--renewals", action="store_true",
                        help=f"other clients of ours renew {RENEWALS_PER_SECOND} times a second meanwhile")
    parser.add_argument("--kea-threads", type=int, default=1, metavar="N", help="Kea's thread-pool-size (1)")
    parser.add_argument("--kea-queue", type=int, default=65535, metavar="N", help="Kea's packet-queue-size (65535)")
    parser.add_argument("--program", type=os.path.abspath, metavar="FILE", help="another build's leasehold")
    profile.add_option(parser)


@contextlib.contextmanager
def renewing(bench: Bench, servers: list[Any], seconds: float, into: Figures) -> Iterator[None]:
    """Clients behind a second relay renew until the context ends."""
    load, held = Load(bench.wire.client, bench.family, relay=1), bench.held_file + ".renewers"
    load.run(servers, PATIENCE, series=RENEWER_SERIES, mode="new", clients=workloads.RENEWERS, held_out=held,
             request_to_all=True)
    process = load.start(servers, seconds, RENEWER_SERIES, mode="renew", clients=workloads.RENEWERS, held_in=held,
                         rate=RENEWALS_PER_SECOND, timeout_ms=1000, request_to_all=True)
    try:
        yield
        process.send(signal.SIGINT)
        counted = load.end(process, PATIENCE)
        into["renewed_in_a_second_percent"] = 100 * counted["done"] / counted["started"]
    finally:
        process.clean_up()


def storm(chosen: argparse.Namespace, bench: Bench, servers: list[Any]) -> Figures:
    if chosen.load == "perfdhcp":
        return perfdhcp.avalanche(bench, servers[0], chosen.clients, chosen.seconds, chosen.large_buffer)
    return bench.measure(servers, chosen.seconds, workloads.SERIES, profiled=chosen.profile, mode="storm",
                         clients=chosen.clients, request_to_all=True)


def measure(chosen: argparse.Namespace, bench: Bench, who: str, kind: str) -> Figures:
    bench.empty(kind)
    settings: dict[str, Any] = {"pings": True, **({"program": chosen.program} if chosen.program else {})}
    if who == "kea":
        settings = {**kea_threading(chosen.kea_threads, chosen.kea_queue), "large_buffer": chosen.large_buffer}
    hosts = {"lost_by_clients": [bench.wire.client], "lost_by_servers": bench.wire.servers}
    found: Figures = {}
    with bench.serving(who, kind, chosen.frontends if who == "ours" else 1, **settings) as servers:
        before = {name: sum(map(socket_drops, some)) for name, some in hosts.items()}
        renews = chosen.renewals and who == "ours"
        with renewing(bench, servers, chosen.seconds, found) if renews else contextlib.nullcontext():
            found.update(storm(chosen, bench, servers))
        found.update({name: sum(map(socket_drops, some)) - before[name] for name, some in hosts.items()})
        found["peak_mb"] = max(peak_mb(server.pid) for server in servers)
    if who == "ours":
        number = bench.family.number
        found["queue_full"] = sum(server.told.get(f"pkt{number}-queue-full", 0) for server in servers)
        found.setdefault("naks", sum(server.told.get("pkt4-nak-sent", 0) for server in servers))
    bench.empty(kind)  # or the database would clean up these rows during the next run
    return found


def sides(chosen: argparse.Namespace, bench: Bench) -> list[tuple[str, str, bool]]:
    """Who, on which database, and whether it is the machine's Kea."""
    found = [("ours", kind, False) for kind in chosen.db if kind != "memfile"]
    if "memfile" in chosen.db and bench.has_kea and not chosen.no_kea:
        found += [("kea", "memfile", machines) for machines in ((True, False) if kea_install.FOLDER else (True,))]
    return found


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[Figures, str]:
    if chosen.frontends > 1 and chosen.load == "perfdhcp":
        raise LabError("perfdhcp sends to one server only: use --load dhcpload with --frontends")
    found: dict[str, list[Figures]] = {}
    for number in range(chosen.runs):
        for who, kind, is_machines in sides(chosen, bench)[::1 if number % 2 == 0 else -1]:
            with machines_kea() if is_machines else contextlib.nullcontext():
                name = f"ours on {kind}" if who == "ours" else f"Kea {kea_install.version()}"
                one = measure(chosen, bench, who, kind)
            found.setdefault(name, []).append(one)
            say(f"run {number + 1} of {chosen.runs}: {name}: {one['done']:,} leases in {one['elapsed_s']:.1f} s")
    return result(found, chosen.clients)


def result(found: dict[str, list[Figures]], clients: int) -> tuple[Figures, str]:
    """A ratio is the median of the rounds' ratios. Counts of faults are sums over all rounds."""
    kea = [min(one["elapsed_s"] for one in turn) for turn in zip(*(runs for name, runs in found.items() if "Kea" in name))]
    figures = {}
    for name, runs in found.items():
        times = [one["elapsed_s"] for one in runs]
        figures[name] = {
            "seconds": median(times), "spread": spread(times),
            "of Kea's time": None if "Kea" in name else median([ratio(*pair) for pair in zip(times, kea)]),
            "without a lease": sum(clients - one["done"] for one in runs),
            "NAKs": sum(one["naks"] for one in runs) if "naks" in runs[0] else None,
            **{words: median([one.get(key) for one in runs]) for key, words in (
                ("repeats", "repeats"), ("lost_by_clients", "lost in clients' socket"), ("lost_by_servers", "in server's"),
                ("queue_full", "in its queue"), ("peak_mb", "MB"), ("renewed_in_a_second_percent", "% renewed in 1 s"))}}
    columns = list(next(iter(figures.values())))
    return figures, table.text(["", *columns], [[name, *one.values()] for name, one in figures.items()])
