"""Frontends behind one shared address. By default a boot storm; with --cpus, the rate of new leases when each frontend
may use only that part of a core, as by `docker --cpus`."""
import argparse
import contextlib
import os
import types
from collections.abc import Iterator
from typing import Any

from lab.process import PATIENCE, until
from rig import profile, table, workloads
from rig.bench import Bench, say
from rig.numbers import median, ratio, spread

HELP = "1, 3 and 8 frontends behind one shared address"
DATABASES = ["postgresql"]
HOSTS, SECONDS = 8, 10
SHARED = {4: "10.200.0.67", 6: "2001:db8:67::67"}
STORM_SECONDS, PERIOD_US = 300, 100_000
Figures = dict[str, Any]


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--counts", default="1,3,8", metavar="LIST", help="how many frontends, up to 8 (1,3,8)")
    parser.add_argument("--clients", type=int, default=100_000, metavar="N", help="of the storm (100000)")
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--cpus", type=float, metavar="PART", help="of a core, for each frontend")
    parser.add_argument("--window", type=int, default=8192, metavar="N", help="with --cpus: exchanges under way (8192)")
    profile.add_option(parser)


@contextlib.contextmanager
def limited(pid: int, cpus: float) -> Iterator[None]:
    """Keeps the process in a control group of its own, of either version."""
    is_unified = os.path.exists("/sys/fs/cgroup/cgroup.controllers")
    root = "/sys/fs/cgroup" if is_unified else "/sys/fs/cgroup/cpu"
    group, quota = f"{root}/leasehold-bench.{pid}", round(cpus * PERIOD_US)

    def write(path: str, value: object) -> None:
        with open(path, "w", encoding="ascii") as file:
            file.write(str(value))

    os.mkdir(group)
    try:
        write(*((f"{group}/cpu.max", f"{quota} {PERIOD_US}") if is_unified else (f"{group}/cpu.cfs_quota_us", quota)))
        write(f"{group}/cgroup.procs", pid)
        yield
    finally:
        with contextlib.suppress(ProcessLookupError):
            write(f"{root}/cgroup.procs", pid)
        os.rmdir(group)


def measure(chosen: argparse.Namespace, bench: Bench, kind: str, count: int) -> Figures:
    bench.empty(kind)
    shared = SHARED[bench.family.number]
    settings = {"cluster": {"shared-addresses": [f"{shared} dev eth0"]}, "pings": chosen.cpus is None}
    with bench.serving("ours", kind, count, **settings) as servers, contextlib.ExitStack() as limits:
        holder = until(lambda: next((one for one in servers if "SHARED_ADDRESS_TAKEN" in one.frontend.output()), None),
                       PATIENCE, "a frontend to take the address")
        # Each frontend has a link of its own, so the relay needs a route.
        bench.wire.client.run("ip", "route", "replace", shared, "via", holder.address)
        common = {"profiled": chosen.profile, "to": [types.SimpleNamespace(address=shared)]}
        if chosen.cpus is None:
            found = bench.measure(servers, STORM_SECONDS, workloads.SERIES, mode="storm", clients=chosen.clients, **common)
        else:
            for server in servers:
                limits.enter_context(limited(server.pid, chosen.cpus))
            found = bench.measure(servers, chosen.seconds, mode="new", window=chosen.window, timeout_ms=4000, **common)
    bench.empty(kind)  # or the database would clean up these rows during the next run
    received = sum(server.told.get(f"pkt{bench.family.number}-received", 0) for server in servers)
    return {**found, "handed": 100 * holder.told.get("messages-handed-over", 0) / received}


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[Figures, str]:
    counts = [int(count) for count in chosen.counts.split(",")]
    found: dict[tuple[str, int], list[Figures]] = {}
    for number in range(chosen.runs):
        for kind in chosen.db:
            for count in counts[::1 if number % 2 == 0 else -1]:
                one = measure(chosen, bench, kind, count)
                found.setdefault((kind, count), []).append(one)
                say(f"run {number + 1} of {chosen.runs}: {count} on {kind}: {one['done']:,} leases in {one['elapsed_s']:.1f} s")
    figures = {}
    for (kind, count), runs in found.items():
        def compared(key: str, runs: list[Figures] = runs, first: list[Figures] = found[kind, counts[0]]) -> Any:
            return median([ratio(one[key], other[key]) for one, other in zip(runs, first)])

        figures[f"{count} on {kind}"] = {
            "seconds": median([one["elapsed_s"] for one in runs]), "of the first's": compared("elapsed_s"),
            "leases/s": median([one["per_second"] for one in runs]), "spread": spread([one["per_second"] for one in runs]),
            "rate of the first's": compared("per_second"), "CPU s/1000": median([one["cpu_per_1000"] for one in runs]),
            "CPU of the first's": compared("cpu_per_1000"), "% handed over": median([one["handed"] for one in runs]),
            "NAKs": sum(one["naks"] for one in runs)}
    columns = list(next(iter(figures.values())))
    return figures, table.text(["frontends", *columns], [[name, *one.values()] for name, one in figures.items()])
