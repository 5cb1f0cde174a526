"""What the work costs without Leasehold: the frontend's own statements in pgbench, with its session settings, and the
clients' packets in an echo server. PostgreSQL builds the arrays that a frontend would send, which is part of its time."""
import argparse
import json
import os
import re
from typing import Any

from lab.process import LabError, run as call
from lab.programs import BIN
from rig import table
from rig.bench import Bench, say
from rig.load import DHCPLOAD
from rig.meter import Meter
from rig.numbers import median
from rig.servers import Ours

HELP = "the same statements in pgbench, and the same packets in an echo server"
DATABASES = ["postgresql"]
RUNS = 3
CLIENTS, BATCH, INDEX_BATCH = 2, 32, 1000
# Each client of pgbench renews so many batches in turn: 20,480 leases in all.
RENEWED_BATCHES = 320
DAY = 86400


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way with the echo server (64)")


def each(expression: str, size: int = BATCH) -> str:
    """An array with one value for each lease `i` of the batch, which begins at pgbench's variable `first`."""
    return f"ARRAY(SELECT {expression} FROM generate_series(:first::int, :first::int + {size - 1}) i)"


def same(value: object, size: int = BATCH) -> str:
    return "'{" + ",".join([f'"{value}"'] * size) + "}'"


ADDRESS = "int4send(167772160 + i)"
ADDRESSES = each(ADDRESS)
OWNERS = each(r"'\x04000000010000000001010201'::bytea || int4send(i)")
# In the order of each statement's parameters: see frontend/store/leases/claim_statements.h.
PARAMETERS = {
    "look_up": [OWNERS, ADDRESSES],
    "claim": [ADDRESSES, same(4), same(32), same(1), same(0), same(0), OWNERS, each(r"'\x0201'::bytea || int4send(i)"),
              each(r"'\x010201'::bytea || int4send(i)"), same(0), same(DAY), same(0), same(""), same(0), same(0), same(""),
              same(""), same(""), each("i + 1"), "2000000", "0", "'{}'"],
    "extend": [ADDRESSES, OWNERS, same(32), same(DAY), same(0), same(2 * DAY * 10**6), each("-(:turn::bigint << 32) - i")],
    "index_write": [each(ADDRESS, INDEX_BATCH), *(same(value, INDEX_BATCH) for value in (4, 1, 0, 0)),
                    each("hashint4(i)", INDEX_BATCH), each("hashint4(-i)", INDEX_BATCH), same(0, INDEX_BATCH)],
}


def with_parameters(text: str, parameters: list[str]) -> str:
    return re.sub(r"\$(\d+)", lambda found: f"({parameters[int(found[1]) - 1]})", text)


class Pgbench:
    def __init__(self, bench: Bench) -> None:
        self.bench, self.database = bench, bench.database("postgresql")
        configuration = Ours(bench.wire.servers[0], bench.family, 0, self.database).frontend.file
        said = json.loads(call(os.path.join(BIN, "session_settings"), configuration, "--pgbench"))
        self.statements = said["statements"]
        self.options = " ".join(f"-c {name}=" + value.replace(" ", r"\ ") for name, value in said["settings"].items())

    def run(self, names: list[str], size: int, *limit: object, batch: str = ":turn - 1") -> int:
        """Runs these statements on one batch after another, each client on its own. Returns the number of leases."""
        script = os.path.join(self.bench.directory, "floor.sql")
        with open(script, "w", encoding="utf-8") as file:
            file.write(f"\\set turn :turn + 1\n\\set first (({batch}) * {CLIENTS} + :client_id) * {size}\n")
            file.writelines(with_parameters(self.statements[name], PARAMETERS[name]) + ";\n" for name in names)
        said = call(f"{self.database.binaries}/pgbench", "-n", "-M", "prepared", "-c", CLIENTS, "-j", CLIENTS, "-D", "turn=0",
                    "-f", script, *limit, "-h", self.database.directory, "-U", self.database.user, self.database.name,
                    seconds=4000, env={**os.environ, "PGOPTIONS": self.options})
        return size * int(re.findall(r"actually processed: (\d+)", said)[0])

    def measure(self, names: list[str], size: int, seconds: float, written: str) -> dict[str, float]:
        """`written` names the rows that the statements must leave: one that does nothing would seem very fast."""
        self.bench.empty("postgresql")
        renews, whole_seconds = names == ["extend"], max(1, round(seconds))
        existing = self.run(["claim"], size, "-t", RENEWED_BATCHES) if renews else 0
        with Meter(database=self.database.cpu_pids()) as meter:
            done = self.run(names, size, "-T", whole_seconds, batch=f"(:turn - 1) % {RENEWED_BATCHES}" if renews else ":turn - 1")
        rows = int(self.database.sql(f"SELECT count(*) FROM leasehold.{written}", seconds=600))
        if rows < (min(done, existing // CLIENTS) if renews else done):
            raise LabError(f"{' and '.join(names)} wrote only {rows:,} rows for {done:,} leases")
        return costs(done / whole_seconds, done, meter.seconds["database"], meter.seconds["load"])


def costs(per_second: float, done: int, server_s: float, clients_s: float) -> dict[str, float]:
    return {"per_second": per_second, "server_us": 1e6 * server_s / done, "clients_us": 1e6 * clients_s / done}


class Echo:
    """A server as rig/load.py needs it."""
    def __init__(self, bench: Bench) -> None:
        self.bench, self.address = bench, bench.family.server_address(0)

    def measure(self, seconds: float, window: int) -> dict[str, float]:
        server = self.bench.wire.servers[0].start("echo", [DHCPLOAD, "--echo", "--local", self.address])
        try:
            server.wait_for("serves")
            with Meter(server=[server.pid]) as meter:
                counted = self.bench.load.run([self], seconds, series=1, window=window,
                                              clients=min(1 << 24, int(seconds * 500_000)))
        finally:
            server.clean_up()
        if not counted["done"]:
            raise LabError("the echo server answered no client")
        return costs(counted["per_second"], counted["done"], meter.seconds["server"], meter.seconds["load"])


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    pgbench, seconds = Pgbench(bench), chosen.seconds
    parts = {
        "new leases: look_up, claim": lambda: pgbench.measure(["look_up", "claim"], BATCH, seconds, "lease"),
        "renewals: extend": lambda: pgbench.measure(["extend"], BATCH, seconds, "lease WHERE write_id < 0"),
        "search table: index_write": lambda: pgbench.measure(["index_write"], INDEX_BATCH, seconds, "lease_index"),
        "new leases: echo server": lambda: Echo(bench).measure(seconds, chosen.window),
    }
    if "extend" not in pgbench.statements:
        say('renewals are left out: this build has no statement "extend"')
        del parts["renewals: extend"]
    found: dict[str, list[dict[str, float]]] = {name: [] for name in parts}
    for number in range(chosen.runs):
        for name, measure in parts.items():
            found[name].append(measure())
            bench.empty("postgresql")
            say(f"run {number + 1} of {chosen.runs}: {name}: {found[name][-1]['per_second']:,.0f}/s")
    middle = {name: {key: median([one[key] for one in runs]) for key in runs[0]} for name, runs in found.items()}
    said = table.text(["", "leases/s", "server's CPU µs/lease", "clients' CPU µs/lease"],
                      [[name, *values.values()] for name, values in middle.items()])
    return {"floor": middle, "runs": found}, said
