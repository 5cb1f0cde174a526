"""The main figures in one table. The sides take turns, and every second round goes backwards. Each ratio is the median of
the ratios within a round. The sides that end in "kea-memfile" run on the machine's Kea if there is one, and Kea's
other sides on that of LEASEHOLD_KEA. --json is written after each run."""
import argparse
import contextlib
import dataclasses
import json
from typing import Any, Optional

from lab import kea_install
from lab.process import LabError
from rig import chart, table, workloads
from rig.bench import Bench, say
from rig.numbers import median, ratio, spread
from rig.pairs import headline
from rig.servers import kea_for_window, machines_kea

HELP = "the main figures beside Kea's, in one table and one chart"
HOSTS, SECONDS = 8, 30
NAMES = {"postgresql": "PostgreSQL", "mariadb": "MariaDB", "memfile": "memfile"}


@dataclasses.dataclass(frozen=True)
class Side:
    """Its figure `compared` is divided by that of each side in `peers`."""
    who: str = "ours"
    kind: str = "postgresql"
    load: str = "new"  # or "renew", or "office"
    peers: tuple[str, ...] = ()
    compared: str = "per_second"
    workload: str = "plain"
    family: int = 4
    frontends: int = 1
    is_machines_kea: bool = False


def beside_kea(load: str) -> dict[str, Side]:
    peers = {f"{load}-kea-memfile": Side("kea", "memfile", load, is_machines_kea=True),
             f"{load}-kea3-memfile": Side("kea", "memfile", load), f"{load}-kea": Side("kea", load=load)}
    return {load: Side(load=load, peers=tuple(peers)), **peers}


SIDES = {
    **beside_kea("office"), **beside_kea("new"), **beside_kea("renew"),
    "office-mariadb": Side("ours", "mariadb", "office", peers=("office-kea-memfile",)),
    "new-mariadb": Side("ours", "mariadb", peers=("new-kea-memfile",)),
    "renew-mariadb": Side("ours", "mariadb", "renew", peers=("renew-kea-memfile", "renew-kea-mariadb")),
    "renew-kea-mariadb": Side("kea", "mariadb", "renew"),
    "8-frontends": Side(frontends=8, peers=("new",), compared="cpu_per_1000"),
    "addresses6": Side(family=6, peers=("new",)),
    "prefixes": Side(workload="prefixes", peers=("new",)),
    "full-prefixes": Side(workload="full-prefixes", peers=("new",)),
    "realistic": Side(workload="realistic", peers=("new",)),
}
CHARTED = {"An office, exchanges per second": tuple(beside_kea("office")),
           "New leases per second": tuple(beside_kea("new")), "Renewals per second": tuple(beside_kea("renew"))}


def side_names(text: str) -> list[str]:
    for name in text.split(","):
        if name not in SIDES:
            raise argparse.ArgumentTypeError(f"no side {name}: there are {', '.join(SIDES)}")
    return text.split(",")


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--only", type=side_names, default=list(SIDES), metavar="LIST", help=f"of {', '.join(SIDES)} (all)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")
    parser.add_argument("--chart", metavar="FILE", help="write the rates beside Kea's as a bar chart in SVG")
    parser.add_argument("--from", dest="saved", metavar="FILE", help="measure nothing: show this file of --json")


def measure(chosen: argparse.Namespace, bench: Bench, side: Side) -> dict[str, Any]:
    bench.use_family(side.family)
    settings, flags = workloads.prepare(bench, side.workload, side.kind), {"window": chosen.window}
    if side.frontends > 1:
        settings["relay_sends_to"], flags["spread"] = "one", True
    if side.who == "kea":
        settings |= kea_for_window(side.kind, chosen.window)
    elif side.load == "office":
        settings |= workloads.WITH_HISTORY
    with machines_kea() if side.is_machines_kea else contextlib.nullcontext():
        server = "Leasehold" if side.who == "ours" else f"Kea {'.'.join(map(str, kea_install.series()))}"
        with bench.serving(side.who, side.kind, side.frontends, **settings) as servers:
            counted = workloads.LOADS[side.load](bench, side.workload, servers, chosen.seconds, **flags)
    bench.empty(side.kind)  # or the database would clean up these rows during the next side's run
    if not counted["done"]:
        raise LabError("no client got a lease")
    return {**counted, "server": f"{server}, {NAMES[side.kind]}"}


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    with_kea = bench.has_kea and not chosen.no_kea
    names = [name for name, side in SIDES.items()
             if name in chosen.only and side.kind in chosen.db and (with_kea or side.who == "ours")]
    result: dict[str, Any] = {"seconds": chosen.seconds, "rounds": [], "failed": []}
    for number in range(chosen.runs):
        result["rounds"].append({})
        for name in names if number % 2 == 0 else names[::-1]:
            try:
                result["rounds"][-1][name] = one = measure(chosen, bench, SIDES[name])
                say(f"round {number + 1} of {chosen.runs}: {name}: {headline(one)}")
            except Exception as error:  # whatever it is, the other sides go on
                result["failed"].append(f"{name} in round {number + 1}: {type(error).__name__}: {error}")
                say(f"FAILED: {result['failed'][-1]}")
            result["sides"] = figures(result["rounds"])
            bench.write_json(chosen.json, result)
    return result, present(chosen, result)


def show_saved(chosen: argparse.Namespace) -> str:
    with open(chosen.saved, encoding="utf-8") as file:
        try:
            result = json.load(file)
        except ValueError as error:
            raise LabError(f"{chosen.saved} is not JSON: {error}") from None
    if "rounds" not in result:
        raise LabError(f"{chosen.saved} was not written by summary --json")
    return present(chosen, result)


def figures(rounds: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """The medians of each side that has run. A ratio counts only the rounds in which both sides ran."""
    found = {}
    for name, side in SIDES.items():
        runs = [one[name] for one in rounds if name in one]
        if not runs:
            continue
        ratios = {peer: median([ratio(one[name][side.compared], one[peer][side.compared])
                                for one in rounds if name in one and peer in one]) for peer in side.peers}
        found[name] = {
            "server": runs[0]["server"], "runs": len(runs), "spread": spread([one["per_second"] for one in runs]),
            **{key: median([one[key] for one in runs]) for key in ("per_second", "idle_share", "index_behind_s")},
            **{f"{part}_cpu_per_1000": median([1000 * one[f"{part}_cpu_s"] / one["done"] for one in runs])
               for part in ("server", "database")},
            "lost": sum(one["naks"] + one["offers_missed"] + one["acks_missed"] for one in runs),
            "ratios": {peer: value for peer, value in ratios.items() if value is not None}}
    return found


def percent(share: Optional[float]) -> Optional[int]:
    return None if share is None else round(100 * share)


def present(chosen: argparse.Namespace, result: dict[str, Any]) -> str:
    """Writes the chart if one is wanted, and returns the table."""
    found, rows = figures(result["rounds"]), []
    for name, one in found.items():
        what = "" if SIDES[name].compared == "per_second" else "the CPU of "
        rows.append([name, one["server"], one["runs"], one["per_second"], percent(one["spread"]), one["server_cpu_per_1000"],
                     one["database_cpu_per_1000"], percent(one["idle_share"]), one["index_behind_s"], one["lost"],
                     ", ".join(f"{value:.2f} × {what}{peer}" for peer, value in one["ratios"].items())])
    lines = [table.text(["side", "server", "runs", "per s", "spread %", "server s/1000", "database s/1000", "idle %",
                         "search behind s", "NAKs, missed", "ratios"], rows)]
    if chosen.chart:
        groups = {heading: [(found[name]["server"], found[name]["per_second"], SIDES[name].who == "ours")
                            for name in names if name in found] for heading, names in CHARTED.items()}
        groups = {heading: group for heading, group in groups.items() if group}
        if groups:
            with open(chosen.chart, "w", encoding="utf-8") as file:
                file.write(chart.bars("Exchanges per second of Leasehold and Kea", groups))
        else:
            lines.append("There is no chart, because none of its sides has run.")
    return "\n".join(lines + [f"FAILED: {one}" for one in result["failed"]])
