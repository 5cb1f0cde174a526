"""A load with this build and with an earlier one, in pairs on one database. The earlier program must be optimised too,
and must accept today's schema."""
import argparse
import os
from typing import Any

from rig import table, workloads
from rig.bench import Bench, say
from rig.numbers import median, ratio
from rig.pairs import headline

HELP = "exchanges a second, beside an earlier build of Leasehold"
DATABASES = ["postgresql"]
RUNS, SECONDS = 10, 5


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("program", type=os.path.abspath, help="the earlier build's leasehold")
    parser.add_argument("--load", choices=workloads.LOADS, default="new", help="new leases, renewals, or both (new)")
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")


def measure(chosen: argparse.Namespace, bench: Bench, kind: str, is_earlier: bool) -> float:
    settings = workloads.prepare(bench, "plain", kind) | ({"program": chosen.program} if is_earlier else {})
    with bench.serving("ours", kind, **settings, **(workloads.WITH_HISTORY if chosen.load == "office" else {})) as servers:
        counted = workloads.LOADS[chosen.load](bench, "plain", servers, chosen.seconds, window=chosen.window)
    say(f"{'earlier' if is_earlier else 'now'} on {kind}: {headline(counted)}")
    return float(counted["per_second"])


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    rows = []
    for kind in chosen.db:
        rates: dict[bool, list[float]] = {False: [], True: []}
        for number in range(chosen.runs):
            for is_earlier in (number % 2 == 0, number % 2 == 1):
                rates[is_earlier].append(measure(chosen, bench, kind, is_earlier))
        ratios = sorted(ratio(now, earlier) for now, earlier in zip(rates[False], rates[True]))
        rows.append([kind, median(rates[False]), median(rates[True]), median(ratios), ratios[0], ratios[-1]])
    columns = ["database", "now", "earlier", "median ratio", "lowest", "highest"]
    return {row[0]: dict(zip(columns[1:], row[1:])) for row in rows}, table.text(columns, rows)
