"""The web page with a million leases in 5,000 subnets: how long each view takes in a fresh browser, how much it loads,
and which part of the rate of new leases is left while ten pages are open.

Ten real tabs would take a sixth of two processors from the servers, so the pages' commands are recorded and replayed."""
import argparse
import ipaddress
import json
import os
import time
from typing import Any

from lab.control import ask
from lab.process import PYTHON, run as call, until
from lab.programs import LEASEHOLD_ADMIN
from named.leases import clients
from page.browser import Browser, Tab
from rig import open_pages, prefill, table
from rig.bench import Bench, say
from rig.numbers import median, ratio
from rig.pairs import headline

HELP = "the web page's views with a million leases, and what ten open pages take from new leases"
DATABASES = ["postgresql"]
RUNS, SECONDS = 6, 10
PORT, PAGES, LEASES_IN_SUBNET = 8000, 10, 200
RECORDED_SECONDS = 30
WATCHED = ("overview", "pools", "overview", "device", "subnet")
FIRST = ipaddress.ip_address("64.0.0.0")
MAC = "02:ee:00:00:00:c8"
# Each view's link, and a text that it shows once it has its data.
VIEWS = {
    "overview": ("", "Recent events"), "pools": ("pools", "64.0."), "subnet": ("subnet?type=V4&id=2&range=week", "host-"),
    "search by hardware address": (f"devices?q={MAC}", "host-200"), "search by name": ("devices?q=host-19999", "host-19999"),
    "search by circuit id": ("devices?q=port-200", "host-200"), "search in vain": ("devices?q=nobody", "Nothing was found"),
    "all devices": ("devices", "host-"), "devices by name": ("devices?sort=name", "host-"),
    "devices by age": ("devices?sort=since", "64."), "search, sorted": ("devices?q=9999&sort=hw-address", "host-9999"),
    "unused reservations": ("devices?state=unused", "02:ef:"), "devices by maker": ("devices?sort=maker", "host-"),
    "devices by kind, reversed": ("devices?sort=kind&descending=1", "host-"),
    "device": (f"device?hw-address={MAC}", "port-200"), "reservations": ("reservations", "64.0."),
    "subnet's form": ("subnet/edit?family=4&id=2", "First and last address"), "options": ("options", "No global option"),
    "revisions": ("revisions", "All revisions"), "other servers": ("servers", "No client has chosen"),
    "classes": ("classes", "no class yet"), "network's form": ("networks?add=1", "64.0."),
    "settings": ("settings", "renew-timer"), "setup": ("setup", "Next step"),
    "rehearsal": ("rehearsal?relay=64.0.1.1", "Classes:")}


def options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--subnets", type=int, default=5000, metavar="N", help=f"with {LEASES_IN_SUBNET} leases each (5000)")


def subnet(number: int) -> dict[str, Any]:
    network = FIRST + (number << 8)
    return {"id": number + 2, "subnet": f"{network}/24", "pools": [{"pool": f"{network + 10} - {network + 250}"}],
            "reservations": [{"hw-address": f"02:ef:{number.to_bytes(4, 'big').hex(':')}", "ip-address": str(network + 5)}]}


def fill(bench: Bench, kind: str, subnets: int) -> None:
    """Each lease has a name and a circuit id, which is the worst case for a search."""
    bench.empty(kind)
    bench.reads_all = False
    database, file, ends = bench.database(kind), bench.held_file + ".csv", int(time.time()) + 86400
    with open(file, "w", encoding="ascii") as lines:
        lines.write(prefill.HEADER)
        for number in range(subnets * LEASES_IN_SUBNET):
            place, host = divmod(number, LEASES_IN_SUBNET)
            port = f"port-{number}".encode()
            context = f'{{"ISC":{{"relay-agent-info":{{"sub-options":"0x01{len(port):02x}{port.hex()}"}}}}}}'
            lines.write(f"64.{place >> 8}.{place & 255}.{host + 10},02:ee:{number.to_bytes(4, 'big').hex(':')},,86400,{ends},"
                        f"{place + 2},0,0,host-{number},0,{context}\n")
    say(f"importing {subnets * LEASES_IN_SUBNET:,} leases into {kind}")
    call(LEASEHOLD_ADMIN, "import", "kea-csv", *database.admin(), "-i", file, "-4", seconds=3600)
    call(LEASEHOLD_ADMIN, "stats-recount", *database.admin(), seconds=3600)
    if kind == "postgresql":
        database.sql("INSERT INTO leasehold.pool_sample SELECT 4, id, at * 1000000, 150 + id % 50, 241, "
                     f"(at + 8 * 86400) * 1000000 FROM generate_series(2, {subnets + 1}) id, "
                     f"generate_series({ends // 3600 * 3600 - 8 * 86400}::bigint, {ends - 90000}, 600) at "
                     f"WHERE at % 3600 = 0 OR at > {ends - 2 * 86400}")
    database.settle()


def load_view(tab: Tab, link: str, text: str) -> tuple[float, float]:
    """Returns the milliseconds from the start of the navigation until the view is complete, and the kilobytes until then."""
    tab.go(link)
    took = tab.do("evaluate", "new Promise(done => { const look = () => !document.querySelector('.loading') && "
                              f"document.querySelector('main')?.innerText.includes('{text}') ? done(performance.now()) : "
                              "performance.now() > 30000 ? done(null) : setTimeout(look, 10); look(); })")
    assert took, f"{link} does not show {text}: {tab.text()}"
    time.sleep(0.3)  # the charts of a list come last
    size = tab.do("transferred") / 1000
    tab.do("go", "about:blank")
    return took, size


def record_commands(tabs: list[Tab]) -> list[Any]:
    """Opens a view in each tab. Returns the [second, body] of the commands by which each then updates itself."""
    for number, tab in enumerate(tabs):
        link, text = VIEWS[WATCHED[number % len(WATCHED)]]
        tab.go(link).shows(text)
    for tab in tabs:
        tab.do("evaluate", "{ const real = fetch, start = performance.now(); window.sent = []; window.fetch = (url, init) => "
                           "{ sent.push([(performance.now() - start) / 1000, init.body]); return real(url, init); }; 0 }")
    time.sleep(RECORDED_SECONDS)
    pages = [tab.do("evaluate", f"sent.filter(([second]) => second < {RECORDED_SECONDS})") for tab in tabs]
    assert all(pages), "a page does not update itself"
    return pages


def run(chosen: argparse.Namespace, bench: Bench) -> tuple[dict[str, Any], str]:
    kind = chosen.db[0]
    fill(bench, kind, chosen.subnets)
    family = bench.family
    subnets = [{"id": 1, "subnet": family.subnet, "pools": [{"pool": family.pool}]}, *map(subnet, range(chosen.subnets))]
    socket = {"socket-type": "http", "socket-address": "0.0.0.0", "socket-port": PORT, "role": "admin"}
    rates: dict[bool, list[float]] = {False: [], True: []}
    with bench.serving("ours", kind, subnet4=subnets, control_sockets=[socket], store_extended_info=True,
                       config_control={"use-lease-database": True}) as servers:
        origin = f"http://{servers[0].address}:{PORT}"
        servers[0].knows_its_pools()
        until(lambda: ask(bench.wire.client, origin, "pool-list")["arguments"]["counted"], 3600, "the leases to be counted")
        begun = time.monotonic()
        until(lambda: ask(bench.wire.client, origin, "device-list", arguments={"text": "0.0.0.0/32"})["arguments"]["complete"],
              3600, "the list of devices")
        say(f"the list of devices was complete after {time.monotonic() - begun:.0f} s")
        bench.database(kind).settle()
        if kind == "postgresql":
            size = bench.database(kind).sql("SELECT pg_total_relation_size('leasehold.device') / count(*) FROM leasehold.device")
            say(f"each of its rows takes {size.strip()} bytes")
        browser = Browser(bench.wire.client)
        bench.stack.callback(browser.clean_up)
        tabs = [browser.open(origin) for _ in range(PAGES)]
        views = {name: [load_view(tab, *view) for tab in tabs[:3]] for name, view in VIEWS.items()}
        say(", ".join(f"{name} {median([took for took, _ in loads]):.0f} ms" for name, loads in views.items()))
        pages, file = record_commands(tabs), os.path.join(bench.wire.client.directory, "commands.json")
        browser.clean_up()
        say(f"{PAGES} pages send {sum(map(len, pages)) / RECORDED_SECONDS:.1f} commands a second")
        with open(file, "w", encoding="utf-8") as recorded:
            json.dump(pages, recorded)
        replay = [*PYTHON, open_pages.__file__, servers[0].address, PORT, file, RECORDED_SECONDS, chosen.seconds + 600]
        for number in range(chosen.runs):
            for is_watched in (number % 2 == 1, number % 2 == 0):
                if is_watched:
                    watcher = bench.wire.client.start(f"pages{number}", replay)
                    watcher.wait_for("open")
                one = bench.measure(servers, chosen.seconds, mode="new", window=64, clients=clients(chosen))
                if is_watched:
                    watcher.stop()
                    assert watcher.output().split() == ["open"], watcher.output()
                rates[is_watched].append(one["per_second"])
                say(f"run {number + 1} of {chosen.runs}: {PAGES if is_watched else 'no'} pages: {headline(one)}")
    rows = [[name, median([took for took, _ in loads]), max(size for _, size in loads)] for name, loads in views.items()]
    parts = sorted(ratio(one, other) for one, other in zip(rates[True], rates[False]))
    said = (f"{table.text(['view', 'median ms', 'KB'], rows)}\nwith {PAGES} pages open, {median(parts):.3f} of the rate "
            f"is left (median of {len(parts)} pairs, from {parts[0]:.2f} to {parts[-1]:.2f})")
    return {"views": {name: {"ms": took, "kb": size} for name, took, size in rows}, "left": median(parts)}, said
