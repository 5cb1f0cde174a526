"""Frontends are killed and the receiver is away while clients come, change and leave. Afterwards the events, replayed
in the order of their arrival, give exactly the lease table (promise P10)."""
import time

from events.site import Event, EventsLab, events_in
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect, settled
from lab.dns.devices import device
from lab.dns.site import wait_for_both
from lab.lab import SERVER_NETWORK, Lab

ROUNDS = 10
Table = set[tuple[str, str, str, str]]


def replayed(events: list[Event]) -> Table:
    """It does not look for repeats, so that one in the wrong place would show."""
    leases = {}
    for event in events:
        lease = event["lease"]
        leases[lease["ip-address"]] = lease if event["kind"] in ("assigned", "renewed") else None
    return {(address, lease["hostname"], str(lease["subnet-id"]), str(lease["valid-lft"]))
            for address, lease in leases.items() if lease}


def check_replay(lab: EventsLab, log: str) -> None:
    events = events_in(log)
    table = {tuple(row) for view in ("lease4", "lease6")
             for row in lab.rows("address, hostname, subnet_id, valid_lifetime", view, "state = 0")}
    told = replayed(events)
    expect(table == told, f"the events lack {sorted(table - told)[:5]}, and have too many: {sorted(told - table)[:5]}")
    first_kinds = {event["lease"]["ip-address"]: event["kind"] for event in reversed(events)}
    expect(set(first_kinds.values()) == {"assigned"}, "the first event of an address is not its assignment")


def play(database: str, clients: int, outage_seconds: float, kills: tuple[int, ...]) -> None:
    """After each round in `kills`, the frontend that delivers the events of one family is killed."""
    with EventsLab(database) as lab:
        host, address = Lab.host(lab, "receiver", 80), str(SERVER_NETWORK[80])
        receiver = lab.receiver(host, address)
        settings = lab.subscribed({"name": "all", "url": f"http://{address}:8080/", "secret-file": lab.secret_file()})
        frontends = {one.name: one for one in (lab.serve(settings) for _ in range(3))}
        relay, size, stopped = lab.devices(), clients // ROUNDS // 2, 0.0
        for turn in range(1, ROUNDS + 1):
            coming = [device(family, number, f"pc{number}")
                      for number in range((turn - 1) * size + 1, turn * size + 1) for family in (4, 6)]
            relay.lease(*coming)
            relay.renew(*(one.renamed(f"new{one.number}") for one in coming[:size // 2]))
            relay.release(*coming[size // 4:size // 4 * 3])
            if turn == 4:
                receiver.kill()
                stopped = time.monotonic()
            if 4 < turn <= 8:
                due = stopped + outage_seconds * (turn - 4) / 4
                until(lambda: time.monotonic() > due, outage_seconds + 1, "the outage to go on")
            if turn == 8:
                receiver = lab.receiver(host, address)
            if turn in kills:
                duty = f"name = 'events{4 if turn % 2 else 6}/all'"
                holder = frontends[until(lambda: lab.rows("frontend", "duty", duty), PATIENCE, "a holder")[0][0]]
                holder.kill()
                wait_for_both(holder.launch())

        ended = time.monotonic()
        until(lambda: lab.rows("count(*)", "lease_event") == [["0"]], 5 * PATIENCE, "the backlog to drain")
        drained = time.monotonic() - ended
        settled(lambda: check_replay(lab, receiver.log))
        events = events_in(receiver.log)
        leased = {event["lease"]["ip-address"] for event in events}
        expect(len(leased) == clients, f"{len(leased)} addresses have events")
        print(f"{len(events)} events of {clients} leases, {len(events) - len({event['id'] for event in events})} repeats; "
              f"{len(kills)} frontends were killed; the backlog was empty {drained:.1f} s after the last round")


@case("sqlite", soak=("postgres", "mariadb"))
def test_events_give_the_lease_table_after_a_kill_and_an_outage(database: str) -> None:
    play(database, clients=400, outage_seconds=2, kills=(3,))


@case("postgres", "mariadb", "sqlite", "galera", suite="soak", seconds=1500)
def test_events_of_a_hundred_thousand_leases_give_the_table_after_kills_and_a_minute_away(database: str) -> None:
    play(database, clients=100_000, outage_seconds=60, kills=(2, 3, 6, 7, 9, 10))
