"""The traffic of an ordinary day: 85 % renewals, 10 % new clients and 5 % releases, with the history, as compose ships
it. Each renewal is a write. The rate counts the exchanges that get an answer, so it leaves out the releases."""
import argparse
import contextlib
import time
from typing import Any

from lab.process import PATIENCE, until
from named import dns, leases
from rig import profile, webhook, workloads
from rig.bench import Bench
from rig.numbers import median
from rig.pairs import in_turn
from rig.servers import kea_for_window

HELP = "renewals, new clients and releases together, with the history"
DATABASES = ["postgresql", "mariadb", "memfile"]
HOSTS = 2


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")
    parser.add_argument("--followers", action="store_true",
                        help="ours also updates BIND, and posts each change to a webhook. Needs DHCPv4")
    profile.add_option(parser)


def wait_for_followers(bench: Bench, kind: str) -> dict[str, float]:
    """Returns by when the webhook had all events, and DNS a name for each lease and no other."""
    database = bench.database(kind)
    backlogs = {"webhook": "SELECT count(*) FROM {0}lease_event",
                "DNS": "SELECT (SELECT count(*) FROM {0}dns_record WHERE pending_family <> 0) + "
                       "abs((SELECT count(*) FROM {0}dns_record) - (SELECT count(*) FROM {0}lease WHERE state = 0))"}
    found: dict[str, float] = {}

    def have_all() -> bool:
        time.sleep(0.5)  # the queries take a core from those that they watch
        for name, query in backlogs.items():
            if name not in found and int(database.rows(query.format(database.prefix))[0][0]) == 0:
                found[name] = time.monotonic()
        return len(found) == len(backlogs)

    until(have_all, 20 * PATIENCE, "the webhook and DNS to catch up")
    return found


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    bind = dns.make_bind(bench) if chosen.followers else None

    def measure(who: str, kind: str) -> dict[str, Any]:
        settings = workloads.prepare(bench, "plain", kind)
        settings |= workloads.WITH_HISTORY if who == "ours" else kea_for_window(kind, chosen.window)
        follows = bind is not None and who == "ours"
        with contextlib.ExitStack() as stack:
            if follows:
                stack.enter_context(webhook.receiving(bench.wire.servers[0]))
                servers = stack.enter_context(dns.DnsBench(chosen, bench, kind, bind).serving(
                    **settings, event_subscribers=[webhook.SUBSCRIBER]))
            else:
                servers = stack.enter_context(bench.serving(who, kind, **settings))
            began: list[float] = []

            def settle() -> None:
                if follows:
                    wait_for_followers(bench, kind)
                began.append(time.monotonic())

            counted = workloads.office(bench, "plain", servers, chosen.seconds, settle, window=chosen.window,
                                       profiled=chosen.profile)
            ends = wait_for_followers(bench, kind) if follows else {}
            return {**counted, "caught_up_s": {name: end - began[0] - chosen.seconds for name, end in ends.items()}}

    found = in_turn(chosen, bench, measure)
    values, said = leases.result(found, "exchanges/s")
    for (_, kind), runs in found.items():
        for name in runs[0]["caught_up_s"]:
            seconds = median([one["caught_up_s"][name] for one in runs])
            said += f"\non {kind}, {name} had caught up {seconds:.1f} s after the load ended"
    return values, said
