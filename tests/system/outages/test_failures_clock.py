"""A frontend whose clock is a day ahead: leases are the database's, and so is their time (promise P5)."""
import datetime
import glob
import re
import time

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import acks, expect, nothing_lost
from lab.installs.released import admin
from lab.lab import SLOW_TO_SUSPECT
from lab.load import statistics
from lab.process import LabError, run
from lab.programs import ROOT
from lab.sanitizers import sanitized
from lab.trial import ENDLESS, WIDE
from lab.wire.service import wait_for_every_answer

DAY = 86400
# Seconds between two rounds of housekeeping.
REFRESH = 3


def libfaketime():
    libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    if not libraries:
        raise LabError("libfaketime is not installed: run ./dev setup")
    return libraries[0]


def with_a_clock(frontend, *settings):
    """The clock that an operator can set; Linux lets nobody set the one that only counts."""
    # libfaketime and jemalloc call each other while they start, so the standard allocators must come first.
    preloaded = f"{libfaketime()} libstdc++.so.6 libc.so.6"
    if sanitized():
        first = f"{frontend.file}.so"
        run("cc", "-shared", "-fPIC", f"{ROOT}/tests/support/monotonic_clock.c", "-o", first)
        preloaded = f"{first} {libfaketime()}"
    frontend.prefix = ["env", f"LD_PRELOAD={preloaded}", "FAKETIME_DONT_FAKE_MONOTONIC=1", *settings]
    return frontend


def log_time(frontend):
    """When the frontend's own clock says that its last line was written."""
    stamp = re.findall(r"^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)", frontend.output(), re.MULTILINE)[-1]
    return datetime.datetime.strptime(stamp, "%Y-%m-%d %H:%M:%S").timestamp()


def lifetimes_of(frontend, messages, rows):
    """(least, most) seconds from a client's REQUEST to the end of its row, for leases by this frontend."""
    asked = {(one.hwaddr, one.xid): one.time for one in messages if one.type == "REQUEST"}
    ends = {lease.hwaddr: lease.expire for lease in rows}
    found = [ends[ack.hwaddr] - asked[(ack.hwaddr, ack.xid)] for ack in acks(messages) if ack.source == frontend.address]
    expect(len(found) > 50, f"{frontend.name} gave only {len(found)} leases")
    return min(found), max(found)


@case("postgres")
def test_a_frontend_a_day_ahead_gives_the_leases_that_the_others_give(database):
    with Lab(database, **WIDE) as lab:
        settings = lab.configuration()
        settings["Dhcp4"]["cluster"] = SLOW_TO_SUSPECT
        frontends = [lab.frontend(settings) for _ in range(3)]
        ahead = with_a_clock(frontends[0], "FAKETIME=+1d")
        for frontend in frontends:
            frontend.launch()
        for frontend in frontends:
            frontend.serves()
        # Its datagrams are taken, and it takes theirs: they carry the database's time.
        for frontend in frontends:
            frontend.knows(*(other for other in frontends if other is not frontend))
        expect(log_time(ahead) > time.time() + DAY - 600, f"its clock says {log_time(ahead) - time.time():.0f} s from now")
        lab.start_relay()
        capture = lab.capture()
        lab.perfdhcp(rate=200, clients=300).wait(PATIENCE)
        # What it takes for an expired lease would be reclaimed, or given to another client, within a round or two.
        time.sleep(REFRESH)
        load, everybody = lab.perfdhcp(rate=200, clients=ENDLESS), [frontend.address for frontend in frontends]
        until(lambda: all(sum(ack.source == one for ack in acks(capture.messages())) > 150 for one in everybody), PATIENCE,
              "150 leases by each frontend")
        load.stop()
        capture.stop()
        messages, rows = capture.messages(), lab.database.leases()
        heard = nothing_lost(messages, rows)
        expect({ack.lifetime for ack in acks(messages)} == {3600}, "a client was told something else than 3600 s")
        said = {frontend.name: lifetimes_of(frontend, messages, rows) for frontend in frontends}
        expect(all(3600 <= least and most < 3600 + PATIENCE for least, most in said.values()),
               f"rows end otherwise than told: {said}")
        late = lab.database.rows("SELECT count(*) FROM leasehold.frontend_status WHERE last_seen > now() + interval '1 minute'")
        expect(late == [["0"]], "its row in the table carries its own clock")
        for frontend in frontends:
            expect(frontend.stop() == 0, f"{frontend.name} did not end well")
            expect(re.search("gossip-malformed=0 gossip-wrong-key=0 gossip-replayed=0", statistics(frontend)),
                   f"gossip was refused: {statistics(frontend)}")
            expect(not re.search("CLUSTER_(SUSPECTED|DIED)", frontend.output()), f"{frontend.name} suspected another")
        print(f"{heard} leases; from REQUEST to the end of the row: " +
              "; ".join(f"{name} {least:.2f} to {most:.2f} s" for name, (least, most) in said.items()) +
              f" ({ahead.name} is a day ahead)")


@case("sqlite")
def test_a_frontend_whose_clock_was_set_back_finds_the_last_free_addresses(database):
    """With SQLite the clock of a frontend's host is the database's."""
    with Lab(database, clients="198.18.0.0/16", pool_size=1000) as lab:
        settings, clock = lab.configuration(), f"{lab.directory}/clock"
        settings["Dhcp4"]["relay-sends-to"] = "one"

        def set_clock(ahead):
            with open(clock, "w", encoding="ascii") as file:
                file.write(ahead)

        # Further ahead than a lease lasts.
        set_clock("+2h")
        once_ahead = with_a_clock(lab.frontend(settings), f"FAKETIME_TIMESTAMP_FILE={clock}", "FAKETIME_NO_CACHE=1")
        once_ahead.start().process.wait_for("LEASEHOLD_FREE_MAP_FILLED")
        expect(log_time(once_ahead) > time.time() + 6600, "its clock is not ahead")
        set_clock("+0")
        admin(lab.database, "clock confirm")
        # Another frontend gives all but 20 of them.
        lab.perfdhcp(lab.frontend(settings).start(), rate=400, clients=980).wait(PATIENCE)
        # It reads the table again when it sees the earlier time, or the confirmation if it had noticed the jump before.
        until(lambda: once_ahead.output().count("LEASEHOLD_FREE_MAP_FILLED") > 1, PATIENCE, "the table to be read again")
        time.sleep(2 * REFRESH)  # no line tells of a round, so wait for one more than it needs
        capture = lab.capture()
        lab.perfdhcp(once_ahead, rate=10, clients=20).wait(PATIENCE)
        wait_for_every_answer(capture)
