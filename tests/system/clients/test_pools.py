"""Pools that are nearly full, shared by several frontends: nobody is split off, nobody is refused."""
import os
import shutil
import sys

from lab.cases import case
from lab.claims import expect
from lab.process import PATIENCE
from lab.programs import ROOT

sys.path.append(os.path.join(ROOT, "tests", "bench"))

from rig import prefill  # noqa: E402 (the path comes first)
from rig.bench import Bench  # noqa: E402 (the path comes first)

CLIENTS, POOL = 1000, 20_000
ADDRESSES = "10.0.0.1 - 10.0.4.26"  # 1,050
# A client that waits longer counts as left without an offer. A busy machine must not cause that.
TIMEOUT_MS = 10_000
CHURN = 1000


def storm(kind, relay_sends_to, **settings):
    """All the clients at once, four frontends."""
    settings["relay_sends_to"] = relay_sends_to
    with Bench(servers=4) as bench, bench.serving("ours", kind, 4, pools=[ADDRESSES], **settings) as servers:
        return bench.measure(servers, PATIENCE, mode="new", clients=CLIENTS, window=CLIENTS, timeout_ms=TIMEOUT_MS, tries=5,
                             spread=relay_sends_to == "one")


@case("postgres", "mariadb")
def test_a_thousand_clients_at_once_get_a_thousand_of_1050_addresses(database):
    for relay_sends_to in ("all", "one"):
        counted = storm({"postgres": "postgresql"}.get(database, database), relay_sends_to)
        print(f"relays send to {relay_sends_to}: {counted['done']} leases, {counted['naks']} NAKs, "
              f"{counted['offered_to_two']} addresses offered to two, {counted['offers_missed']} offers missed")
        seen = {name: counted[name] for name in ("done", "held", "naks", "offered_to_two", "promises_broken")}
        expect(seen == {"done": CLIENTS, "held": CLIENTS, "naks": 0, "offered_to_two": 0, "promises_broken": []}, f"{seen}")


@case("postgres", soak=("mariadb",))
def test_a_storm_that_fills_the_pool_of_three_frontends_gives_every_client_a_lease(database: str) -> None:
    """The shares run out while all their addresses are on offer, so some clients get a NAK and start again."""
    clients, kind = 6000, {"postgres": "postgresql"}.get(database, database)
    with Bench(servers=3) as bench, bench.serving("ours", kind, 3, pools=(prefill.pool(clients + 10),)) as servers:
        counted = bench.measure(servers, 3 * PATIENCE, mode="storm", clients=clients, request_to_all=True)
    print(f"{counted['naks']} NAKs, {counted['elapsed_s']:.1f} s")
    seen = {name: counted[name] for name in ("done", "held", "promises_broken")}
    expect(seen == {"done": clients, "held": clients, "promises_broken": []}, f"{seen}")


@case("postgres")
def test_a_storm_that_nearly_fills_a_pool_gets_no_nak(_: str) -> None:
    """Each frontend offers more addresses from the shares' reserves than the usual limit of written offers."""
    clients = 2000
    with Bench(servers=3) as bench, bench.serving("ours", "postgresql", 3, pools=(prefill.pool(clients + 10),)) as servers:
        counted = bench.measure(servers, 3 * PATIENCE, mode="storm", clients=clients, request_to_all=True)
    seen = {name: counted[name] for name in ("done", "naks", "promises_broken")}
    expect(seen == {"done": clients, "naks": 0, "promises_broken": []}, f"{seen}")


@case("postgres")
def test_three_frontends_divide_the_end_of_a_pool_whose_beginning_is_full(_: str) -> None:
    """The end is less than a third of the pool."""
    full, free, clients = 12000, 4000, 3000
    with Bench(servers=3) as bench:
        series = bench.load.next_series()
        prefill.fill(bench, "ours", "postgresql", prefill.leases(full, full, series))
        with bench.serving("ours", "postgresql", 3, pools=(prefill.pool(full + free),), relay_sends_to="all") as servers:
            for server in servers:
                server.knows_its_pools()
            counted = bench.measure(servers, PATIENCE, series, mode="new", skip=full, clients=full + clients, window=CLIENTS,
                                    timeout_ms=TIMEOUT_MS, tries=5,
                                    held_in=shutil.copy(bench.held_file, bench.held_file + ".before"))
    seen = {name: counted[name] for name in ("done", "naks", "offered_to_two", "promises_broken")}
    expect(seen == {"done": clients, "naks": 0, "offered_to_two": 0, "promises_broken": []}, f"{seen}")


@case("postgres", soak=("mariadb",))
def test_four_frontends_that_fill_a_pool_in_order_seldom_collide(database: str) -> None:
    """All of them prefer the lowest address. The load's clients do not start anew after a NAK."""
    counted = storm({"postgres": "postgresql"}.get(database, database), "all", allocation_order="ascending")
    print(f"{counted['done']} leases, {counted['naks']} NAKs, {counted['offers_missed']} offers missed")
    expect(counted["naks"] <= CLIENTS // 10, f"{counted['naks']} clients heard NAK")
    seen = {name: counted[name] for name in ("done", "acked_to_two", "promises_broken")}
    expect(seen == {"done": CLIENTS - counted["naks"], "acked_to_two": 0, "promises_broken": []}, f"{seen}")


@case("postgres", "mariadb")
def test_a_pool_that_stays_99_9_percent_full_serves_everybody(database):
    """Each new client is followed by the RELEASE of a random older lease; two frontends."""
    kind = {"postgres": "postgresql"}.get(database, database)
    with Bench(servers=2) as bench:
        series = bench.load.next_series()
        held = prefill.leases(POOL, POOL * 999 // 1000, series)
        prefill.fill(bench, "ours", kind, held)
        # With `auto` both frontends would answer the first clients, which takes two of the few free addresses each.
        with bench.serving("ours", kind, 2, pools=(prefill.pool(POOL),), relay_sends_to="all") as servers:
            for server in servers:
                server.knows_its_pools()
            counted = bench.measure(servers, PATIENCE, series, mode="churn", window=8, skip=len(held),
                                    clients=len(held) + CHURN, timeout_ms=TIMEOUT_MS,
                                    held_in=shutil.copy(bench.held_file, bench.held_file + ".before"))
    print(f"{counted['done']} leases came and went, {counted['offers_missed']} offers missed")
    expect(counted["done"] > 100, f"only {counted['done']} leases")
    seen = {name: counted[name] for name in ("naks", "offered_to_two", "acked_to_two", "promises_broken")}
    expect(seen == {"naks": 0, "offered_to_two": 0, "acked_to_two": 0, "promises_broken": []}, f"{seen}")
    expect(counted["offers_missed"] <= counted["done"] // 100, f"{counted['offers_missed']} clients were left without an offer")
