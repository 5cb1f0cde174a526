"""Frontends are killed and FreeRADIUS is away while sessions begin, go on and end. Each has its Start and its Stop."""
import collections
import time

from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.dns.devices import device
from lab.dns.site import wait_for_both
from lab.freeradius import FreeRadius
from radius.site import NAS, RadiusLab, Settings, with_radius

ROUNDS = 10


def accounted(lab: RadiusLab, server: FreeRadius) -> Settings:
    return with_radius(lab.subscribed(), {"timeout": 1, "accounting": {"servers": [server.entry()], "attributes": [NAS]}})


def sessions_of(server: FreeRadius) -> dict[str, list[str]]:
    """The types of each session's records, in the order of their arrival."""
    sessions = collections.defaultdict(list)
    for record in server.accounting():
        sessions[record["Acct-Session-Id"]].append(record["Acct-Status-Type"])
    return sessions


def wait_for_backlog(lab: RadiusLab) -> None:
    until(lambda: lab.rows("count(*)", "lease_event") == [["0"]], 5 * PATIENCE, "the backlog to drain")


def play(database: str, count: int, outage_seconds: float, kills: tuple[int, ...]) -> None:
    """Each round has the same clients at the same addresses. After a round in `kills`, a frontend that sends is killed."""
    with RadiusLab(database) as lab:
        server = lab.radius().start()
        frontends = {one.name: one for one in (lab.serve(accounted(lab, server)) for _ in range(3))}
        clients = [device(family, number, f"pc{number}") for number in range(1, count // ROUNDS // 2 + 1) for family in (4, 6)]
        relay, stopped = lab.devices(), 0.0

        def have_left() -> bool:
            """A DHCPv4 release has no answer, and may be lost."""
            left = {row[0] for view in ("lease4", "lease6") for row in lab.rows("address", view, "state = 0")}
            relay.release(*(one for one in clients if one.address in left))
            return not left

        for turn in range(1, ROUNDS + 1):
            relay.lease(*clients)
            relay.renew(*(one.renamed(f"new{one.number}") for one in clients[:len(clients) // 2]))
            if turn in kills:
                duty = f"name = 'events{4 if turn % 2 else 6}/radius'"
                holder = frontends[until(lambda: lab.rows("frontend", "duty", duty), PATIENCE, "a holder")[0][0]]
                holder.kill()
                wait_for_both(holder.launch())
            until(have_left, PATIENCE, "all clients to leave", pause=0.2)
            if turn == 4:
                server.stop()
                stopped = time.monotonic()
            if 4 < turn <= 8:
                due = stopped + outage_seconds * (turn - 4) / 4
                until(lambda: time.monotonic() > due, outage_seconds + 1, "the outage to go on")
            if turn == 8:
                server.start()

        wait_for_backlog(lab)
        sessions = sessions_of(server)
        wrong = {name: types for name, types in sessions.items() if (types[0], types[-1]) != ("Start", "Stop")}
        expect(len(sessions) == count and not wrong, f"{len(sessions)} sessions, of them wrong: {list(wrong.items())[:5]}")
        expect(sum("Interim-Update" in types for types in sessions.values()) >= count // 2, "renewals are missing")
        expect(all(("Acct-Session-Time" in one) == (one["Acct-Status-Type"] != "Start") for one in server.accounting()),
               "every record but a Start must have Acct-Session-Time")
        delay = max(int(record["Acct-Delay-Time"]) for record in server.accounting())
        expect(outage_seconds / 2 <= delay <= time.monotonic() - stopped + PATIENCE, f"the longest delay is {delay} s")
        repeats = sum(len(types) - len(set(types)) for types in sessions.values())
        print(f"{len(sessions)} sessions, each with its Start and its Stop; {len(server.accounting())} records, "
              f"{repeats} repeats; {len(kills)} frontends were killed; the longest Acct-Delay-Time is {delay} s")


@case("sqlite", soak=("postgres", "mariadb"))
def test_each_session_has_its_start_and_stop_after_a_kill_and_an_outage(database: str) -> None:
    play(database, count=400, outage_seconds=4, kills=(3,))


@case("postgres", "mariadb", "sqlite", suite="soak", seconds=900)
def test_ten_thousand_sessions_have_their_starts_and_stops_after_kills_and_a_minute_away(database: str) -> None:
    play(database, count=10_000, outage_seconds=60, kills=(2, 3, 6, 7, 9, 10))


@case()
def test_commands_and_expiry_begin_and_end_sessions_and_an_older_lease_keeps_one_id() -> None:
    with RadiusLab("sqlite") as lab:
        server = lab.radius().start()
        lab.serve(lab.subscribed())
        relay, older = lab.devices(), device(4, 1, "older")
        relay.lease(older)
        lab.reload(accounted(lab, server))
        until(lambda: len(lab.rows("name", "subscriber")) == 2, PATIENCE, "the subscriptions")
        relay.renew(older.renamed("renamed"))
        lab.command("lease4-del", {"ip-address": older.address})
        lease = {"ip-address": "10.1.0.9", "hw-address": "02:00:00:00:00:09"}
        lab.command("lease4-add", lease)
        lab.command("lease4-update", {**lease, "valid-lft": 1, "user-context": {"room": 7}})
        until(lambda: lab.command("leases-reclaim", {"remove": False}) is not None and len(server.accounting()) == 5,
              PATIENCE, "the lease to expire", pause=0.5)
        expect(sorted(sessions_of(server).values()) == [["Interim-Update", "Stop"], ["Start", "Interim-Update", "Stop"]],
               f"{sessions_of(server)}")

        for hwaddr in (lease["hw-address"], ""):
            lab.command("lease4-add", lease)
            lab.command("lease4-update", {**lease, "state": 1, "hw-address": hwaddr})
            lab.command("lease4-del", {"ip-address": lease["ip-address"]})
        wait_for_backlog(lab)
        expect(list(sessions_of(server).values())[2:] == [["Start", "Stop"]] * 2, f"after declines: {sessions_of(server)}")
