"""The time from sending a command that changes one subnet until three frontends serve its revision, and their memory
over many such revisions. The frontends take turns as the writer. Agreement is read from their logs, every 10 ms."""
import argparse
import json
import os
import time
from typing import Any

from configuration.cluster import FOLLOWS, send, socket_of, subnet
from lab.claims import expect
from lab.frontend import Frontend
from lab.process import PATIENCE, run as run_program
from lab.programs import LEASEHOLD_ADMIN
from rig import table
from rig.bench import Bench, say
from rig.meter import resident_mb
from rig.numbers import median
from rig.servers import Ours

HELP = "the time until three frontends agree on a revision, and memory over many revisions"
DATABASES = ["postgresql", "mariadb", "sqlite"]
HOSTS = 3
RUNS = 300
# The first part of the revisions fills the allocator's caches. Growth is that of the rest.
WARM = 0.1


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--family", type=int, choices=(4, 6), default=4, help="DHCPv4 or DHCPv6 (4)")
    parser.add_argument("--subnets", type=lambda text: [int(one) for one in text.split(",")], default=[1000, 20_000],
                        metavar="LIST", help="sizes of the configuration (1000,20000); --runs is the number of revisions")


def import_subnets(bench: Bench, kind: str, count: int) -> None:
    family, file = bench.family.number, os.path.join(bench.directory, "shared.json")
    with open(file, "w", encoding="utf-8") as out:
        json.dump({f"Dhcp{family}": {f"subnet{family}": [subnet(family, number) for number in range(1, count + 1)]}}, out)
    if kind == "sqlite" and not os.path.exists(bench.database(kind).file):
        run_program(LEASEHOLD_ADMIN, "db-init", *bench.database(kind).admin())
    run_program(LEASEHOLD_ADMIN, "config", "import", *bench.database(kind).admin(), file, seconds=600)


def follower(bench: Bench, kind: str, number: int) -> Ours:
    """A frontend whose file has no subnet."""
    server = Ours(bench.wire.servers[number], bench.family, number, bench.database(kind))
    with open(server.frontend.file, encoding="utf-8") as file:
        settings = json.load(file)
    for section in settings.values():
        del section[f"subnet{bench.family.number}"]
        section |= FOLLOWS | {"control-socket": {"socket-type": "unix", "socket-name": socket_of(server.frontend)}}
    server.frontend.configure(settings)
    return server


def change(frontends: list[Frontend], family: int, number: int) -> tuple[float, float]:
    """Seconds until the writer answers, and until all frontends serve the revision."""
    name, start = f"subnet{family}", time.monotonic()
    revision = send(frontends[number % len(frontends)], f"{name}-update",
                    {name: [subnet(family, 1) | {"valid-lifetime": 100_000 + number}]})["revision"]
    answered, line = time.monotonic(), f"LEASEHOLD_CONFIG_REVISION serves revision {revision} "
    # The pauses of until() grow with the wait, which would add to the result.
    while not all(line in frontend.output() for frontend in frontends):
        expect(time.monotonic() < answered + PATIENCE, f"not all frontends serve revision {revision} after {PATIENCE} s")
        time.sleep(0.01)
    return answered - start, time.monotonic() - start


def measure(chosen: argparse.Namespace, bench: Bench, kind: str, count: int) -> dict[str, Any]:
    import_subnets(bench, kind, count)
    servers = [follower(bench, kind, number) for number in range(HOSTS)]
    times, memory = [], []
    try:
        for server in servers:
            server.start()
        for server in servers:
            server.knows(servers)
        for number in range(chosen.runs):
            times.append(change([server.frontend for server in servers], chosen.family, number))
            memory.append(max(resident_mb(server.pid) for server in servers))
            if number % 50 == 0:
                say(f"{count} subnets on {kind}: revision {number + 1} took {times[-1][1]:.2f} s; {memory[-1]:.0f} MB")
        for server in servers:
            server.stop()
    finally:
        for server in servers:
            server.clean_up()
    answers, agreements = zip(*times)
    return {"answer_s": median(answers), "agreement_s": median(agreements), "worst_s": max(agreements),
            "warm_mb": memory[int(len(memory) * WARM)], "end_mb": memory[-1], "most_mb": max(memory), "samples_mb": memory}


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    figures = {kind: {count: measure(chosen, bench, kind, count) for count in chosen.subnets}
               for kind in chosen.db if kind in DATABASES}
    columns = {"answer_s": "answer, s", "agreement_s": "all agree, s", "worst_s": "worst, s",
               "warm_mb": f"MB after {WARM:.0%}", "end_mb": "end MB", "most_mb": "most MB"}
    rows = [[kind, count, chosen.runs, *(one[key] for key in columns)] for kind, sizes in figures.items()
            for count, one in sizes.items()]
    return figures, table.text(["database", "subnets", "revisions", *columns.values()], rows)
