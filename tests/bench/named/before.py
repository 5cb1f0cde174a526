"""A load with this build and with an earlier one, in pairs on one database. The earlier program must be optimised too,
and must accept today's schema."""
import argparse
import os
from typing import Any

from named.latency import TIMES
from rig import table, workloads
from rig.bench import Bench, say
from rig.numbers import median, ratio
from rig.pairs import headline, pick

HELP = "exchanges a second or their latency, beside an earlier build of Leasehold"
DATABASES = ["postgresql"]
RUNS, SECONDS = 10, 5


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("program", type=os.path.abspath, help="the earlier build's leasehold")
    parser.add_argument("--load", choices=workloads.LOADS, default="new", help="new leases, renewals, or both (new)")
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")
    parser.add_argument("--rate", type=float, metavar="N", help="begin so many exchanges a second, and compare their latency")


def measure(chosen: argparse.Namespace, bench: Bench, kind: str, is_earlier: bool) -> dict[str, Any]:
    settings = workloads.prepare(bench, "plain", kind) | ({"program": chosen.program} if is_earlier else {})
    with bench.serving("ours", kind, **settings, **(workloads.WITH_HISTORY if chosen.load == "office" else {})) as servers:
        counted = workloads.LOADS[chosen.load](bench, "plain", servers, chosen.seconds, window=chosen.window, rate=chosen.rate)
    say(f"{'earlier' if is_earlier else 'now'} on {kind}: {headline(counted)}")
    return counted


def compared(now: list[float], earlier: list[float]) -> dict[str, Any]:
    ratios = sorted(ratio(*pair) for pair in zip(now, earlier))
    return {"now": median(now), "earlier": median(earlier), "median ratio": median(ratios), "lowest": ratios[0],
            "highest": ratios[-1]}


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    found = {}
    for kind in chosen.db:
        runs: dict[bool, list[dict[str, Any]]] = {False: [], True: []}
        for number in range(chosen.runs):
            for is_earlier in (number % 2 == 0, number % 2 == 1):
                runs[is_earlier].append(measure(chosen, bench, kind, is_earlier))
        figures = {f"{kind}, {words} µs": name for words, name in TIMES} if chosen.rate else {kind: "per_second"}
        for row, name in figures.items():
            now, earlier = ([pick(one, name) for one in runs[is_earlier]] for is_earlier in (False, True))
            if all(earlier):  # renewals have no offers
                found[row] = compared(now, earlier)
    columns = list(next(iter(found.values()), {}))
    return found, table.text(["database", *columns], [[row, *one.values()] for row, one in found.items()])
