"""The longest wait of a client while a frontend reloads a large configuration, beside the same load without a reload."""
import argparse
import ipaddress
import signal
import threading
from typing import Any

from lab.process import until
from rig import table
from rig.bench import Bench
from rig.numbers import median

HELP = "the longest wait during reloads of 20,000 subnets"
DATABASES = ["postgresql", "mariadb", "sqlite"]
RUNS = 3
RELOADED = "DYNAMIC_RECONFIGURATION_SUCCESS"


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--subnets", type=int, default=20_000, metavar="N", help="besides the clients' own (20000)")
    parser.add_argument("--rate", type=float, default=500, metavar="N", help="new clients a second (500)")


def subnets(chosen: argparse.Namespace, bench: Bench) -> list[dict[str, Any]]:
    family = bench.family
    every = ipaddress.ip_network("64.0.0.0/3" if family.number == 4 else "3fff::/20").subnets(
        new_prefix=24 if family.number == 4 else 64)
    return [{"id": 1, "subnet": family.subnet, "pools": [{"pool": family.pool}]},
            *({"id": number + 2, "subnet": str(one), "pools": [{"pool": f"{one[10]} - {one[200]}"}]}
              for number, one in zip(range(chosen.subnets), every))]


def reload_until(frontend: Any, done: threading.Event) -> None:
    """Reloads once a second at most, each time after the last reload has ended."""
    while not done.wait(1):
        before = frontend.output().count(RELOADED)
        frontend.process.send(signal.SIGHUP)
        until(lambda: frontend.output().count(RELOADED) > before, 60, "the reload")


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    def longest_ms(servers: list[Any]) -> float:
        counted = bench.measure(servers, chosen.seconds, mode="new", rate=chosen.rate, timeout_ms=10_000)
        return float(max(counted["offer"]["max_us"], counted["ack"]["max_us"])) / 1000

    figures: dict[str, Any] = {}
    for kind in chosen.db:
        bench.empty(kind)
        quiet, reloading = [], []
        with bench.serving("ours", kind, **{f"subnet{chosen.family}": subnets(chosen, bench)}) as servers:
            frontend = servers[0].frontend
            bench.measure(servers, 2, mode="new", rate=chosen.rate)
            for _ in range(chosen.runs):
                quiet.append(longest_ms(servers))
                done = threading.Event()
                reloader = threading.Thread(target=reload_until, args=(frontend, done))
                reloader.start()
                try:
                    reloading.append(longest_ms(servers))
                finally:
                    done.set()
                    reloader.join()
            figures[kind] = {"reloads": frontend.output().count(RELOADED), "quiet_ms": quiet, "reloading_ms": reloading}
    rows = [[kind, one["reloads"], median(one["quiet_ms"]), median(one["reloading_ms"]), max(one["reloading_ms"])]
            for kind, one in figures.items()]
    return figures, table.text(["database", "reloads", "longest wait without, ms", "with reloads, ms", "worst run, ms"], rows)
