"""New leases beside monitors, in a table that holds millions already: alone, and while a scrape of /metrics, a search for
a device and statistic-get-all come every second. What is told is the part of the rate that is left, and how long each
call takes."""
import contextlib
import json
import random
import threading

from lab.control import ask
from lab.process import until
from named import filled
from named.leases import clients
from rig import prefill, table
from rig.bench import say
from rig.numbers import median, ratio
from rig.pairs import headline

HELP = "what scrapes, searches and statistics take from new leases with 10 million leases there"
DATABASES = ["postgresql"]
# Pairs begin with the one and the other in turn, since the first run of a pair is often faster.
RUNS, SECONDS = 6, 10
PORT = 8000


def options(parser):
    parser.add_argument("--rows", type=int, default=10_000_000, metavar="N", help="leases there already (10000000)")
    parser.add_argument("--window", type=int, default=64, metavar="N", help="exchanges under way at a time (64)")


class Monitor:
    """Asks a frontend every second, from the clients' host. Use as a context; `took` has the milliseconds of each call."""
    def __init__(self, host, url, hardware):
        self.host, self.url, self.hardware = host, url, hardware
        self.took = {"/metrics": [], "search": [], "statistic-get-all": []}
        self.ends = threading.Event()
        self.thread = threading.Thread(target=self.ask_on)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.ends.set()
        self.thread.join()

    def ask_on(self):
        """By one program, since its start takes more of this machine than the calls."""
        while not self.ends.wait(1):
            device = {"command": "lease4-get-by-hw-address", "arguments": {"hw-address": random.choice(self.hardware)}}
            calls = {"/metrics": [self.url + "metrics"], "search": ["--data", json.dumps(device), self.url],
                     "statistic-get-all": ["--data", '{"command": "statistic-get-all"}', self.url]}
            words = []
            for call in calls.values():
                words += ["--next"] if words else []
                words += ["--silent", "--output", "/dev/null", "--write-out", "%{http_code} %{time_total}\n",
                          "--max-time", 60, *call]
            said = self.host.run("curl", *words).splitlines()
            assert len(said) == len(calls), said
            for name, line in zip(calls, said):
                status, seconds = line.split()
                assert status == "200", f"{name}: {line}"
                self.took[name].append(1000 * float(seconds))


def run(chosen, bench):
    kind = chosen.db[0]
    bench.database(kind).use_large_settings()
    filled.fill(bench, kind, chosen.rows, bench.load.next_series(), bench.load.next_series())
    with open(bench.held_file, encoding="ascii") as lines:
        hardware = [":".join(line[at:at + 2] for at in range(0, 12, 2)) for line, _ in zip(lines, range(10_000))]
    found, took = {"alone": [], "monitored": []}, {}
    socket = {"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": PORT, "role": "read-only"}
    with bench.serving("ours", kind, pools=(prefill.pool(filled.POOL),), control_sockets=[socket]) as servers:
        url = f"http://{servers[0].address}:{PORT}/"
        servers[0].knows_its_pools()
        say("waiting until all leases are counted")
        until(lambda: "declined-addresses" in ask(bench.wire.client, url, "statistic-get-all")["arguments"], 7200,
              "all leases to be counted")
        # Otherwise PostgreSQL cleans up after the counting while the runs are measured.
        bench.database(kind).settle()
        say("all leases are counted")
        for number in range(chosen.runs):
            for how in list(found) if number % 2 == 0 else list(found)[::-1]:
                monitor = Monitor(bench.wire.client, url, hardware)
                with monitor if how == "monitored" else contextlib.nullcontext():
                    one = bench.measure(servers, chosen.seconds, mode="new", window=chosen.window, clients=clients(chosen))
                found[how].append(one)
                for name, times in monitor.took.items():
                    took.setdefault(name, []).extend(times)
                say(f"run {number + 1} of {chosen.runs}: {how}: {headline(one)}")
    return result(found, took)


def result(found, took):
    left = median([ratio(one["per_second"], other["per_second"]) for one, other in zip(found["monitored"], found["alone"])])
    rows = [[how, median([one["per_second"] for one in runs]), median([one["ack"].get("p99_us") for one in runs])]
            for how, runs in found.items()]
    said = table.text(["", "new leases/s", "ACK p99 µs"], rows)
    said += f"\nmonitored it is {left:.3f} of alone (median of {len(found['alone'])} pairs)\n"
    said += table.text(["call", "median ms", "longest ms"], [[name, median(times), max(times)] for name, times in took.items()])
    return {"left": left, "calls_ms": {name: median(times) for name, times in took.items()}}, said
