"""A jump of the database's clock frees no address and deletes nothing, whether a frontend sees it or starts after it."""
import os
import sqlite3
import time
from collections.abc import Callable

from health.test_health import cluster, start, troubles
from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.frontend import Frontend
from lab.installs.released import admin
from lab.packets import discover, lease_new_clients
from outages.test_failures_clock import libfaketime, with_a_clock

DAY = 86400
HISTORY = {"enabled": True}


def table(lab: Lab, name: str) -> str:
    return f"leasehold.{name}" if lab.database_kind == "postgres" else name


def number(lab: Lab, what: str, source: str) -> int:
    return int(lab.database.rows(f"SELECT {what} FROM {table(lab, source)}")[0][0])


def change(lab: Lab, statement: str) -> None:
    if lab.database_kind != "sqlite":
        lab.database.sql(statement)
        return
    connection = sqlite3.connect(lab.database.file, isolation_level=None)
    connection.execute(statement)
    connection.close()


def wait_for_record(lab: Lab) -> None:
    until(lambda: number(lab, "count(*)", "duty WHERE name = 'clock'"), PATIENCE, "the record of the clock", pause=0.1)


def wait_for_troubles(frontend: Frontend, *parts: str) -> None:
    until(lambda: troubles(frontend).get(frontend.name, []) == list(parts), PATIENCE, f"the troubles {parts}", pause=0.1)


def clock_file(lab: Lab) -> tuple[list[str], Callable[[str], None]]:
    """The settings of libfaketime, and a function that sets its clock."""
    path = os.path.join(lab.directory, "clock")

    def set_clock(offset: str) -> None:
        with open(f"{path}.new", "w", encoding="ascii") as file:
            file.write(offset)
        os.rename(f"{path}.new", path)

    set_clock("+0")
    return [f"FAKETIME_TIMESTAMP_FILE={path}", "FAKETIME_NO_CACHE=1"], set_clock


@case("sqlite", "postgres")
def test_a_clock_that_is_wrong_for_a_while_costs_no_lease_and_no_history(database: str) -> None:
    with Lab(database, pool_size=4) as lab:
        faked, set_clock = clock_file(lab)
        frontend, sender, capture = start(lab, lease_history=HISTORY), lab.sender(), lab.capture()
        frontend.stop()
        if database == "sqlite":
            with_a_clock(frontend, *faked)
        else:
            lab.database.stop()
            lab.database.wrapper = ("env", f"LD_PRELOAD={libfaketime()}", "FAKETIME_DONT_FAKE_MONOTONIC=1", *faked)
            lab.database.start()
        frontend.start()
        given = lease_new_clients(sender, frontend, capture, [1, 2])
        wait_for_record(lab)
        for client, offset, words in ((3, "+400d", "400 days ahead"), (4, "-2h", "2 hours back")):
            set_clock(offset)
            until(lambda: words in cluster(frontend)["health-reason"], PATIENCE, words, pause=0.1)
            # A frontend reclaims leases and deletes history as soon as it has started.
            frontend.stop()
            frontend.start().process.wait_for("LEASEHOLD_FREE_MAP_FILLED")
            wait_for_troubles(frontend, "clock")
            given |= lease_new_clients(sender, frontend, capture, [client])
        expect(len(given) == 4, f"an address was given twice: {given}")
        set_clock("+0")
        wait_for_troubles(frontend)
        ends = [lease.expire - time.time() for lease in lab.database.leases()]
        expect(len(ends) == 4 and all(3000 < end < 3610 for end in ends), f"the leases end in {ends} s")
        expect(number(lab, "count(*)", "lease_change") == 4, "the history has lost or gained a record")


def boot_days_later(lab: Lab, days: int) -> None:
    """Makes the leases and the record of the clock as old as they are after such a pause."""
    gap = days * DAY * 10**6
    change(lab, f"UPDATE {table(lab, 'lease')} SET expires_at = expires_at - {gap}, changed_at = changed_at - {gap}")
    change(lab, f"UPDATE {table(lab, 'duty')} SET term = term - {gap}, writes = writes - {gap}, frontend = 'another boot'"
                " WHERE name = 'clock'")


@case("sqlite", "postgres", "mariadb")
def test_the_time_that_an_earlier_release_has_served_is_no_jump(database: str) -> None:
    with Lab(database) as lab:
        frontend = start(lab)
        wait_for_record(lab)
        frontend.stop()
        boot_days_later(lab, 8)
        change(lab, f"UPDATE {table(lab, 'frontend')} SET version = '0.4.0', seen_at = seen_at - {3600 * 10**6}")
        frontend.start()
        lease_new_clients(lab.sender(), frontend, lab.capture(), [1])
        left = number(lab, "min(expires_at)", "lease") / 1e6 - time.time()
        expect(3000 < left < 3700 and not troubles(frontend), f"the lease ends in {left:.0f} s: {cluster(frontend)}")


@case("sqlite")
def test_after_a_long_gap_a_full_pool_names_the_clock_until_an_earlier_release_confirms_it(database: str) -> None:
    with Lab(database, pool_size=1) as lab:
        frontend, sender = start(lab), lab.sender()
        lease_new_clients(sender, frontend, lab.capture(), [1])
        wait_for_record(lab)
        frontend.stop()
        boot_days_later(lab, 9)
        frontend.start()
        sender.send(frontend.address, [discover(2, sender.address)])
        wait_for_troubles(frontend, "clock", "pools")
        reason = cluster(frontend)["health-reason"]
        expect("needs its confirmation" in reason and "Enlarge" not in reason, reason)
        expect("HA_HIGH_CLOCK_SKEW" not in frontend.process.output(), "the host's clock is called wrong")
        now = int(time.time() * 1e6)
        change(lab, "INSERT INTO frontend (name, instance, server_identifiers, gossip_address, gossip_port, version, state,"
                    f" started_at, seen_at) VALUES ('earlier', 1, '', '', 0, '0.4.0', 1, {now}, {now})")
        wait_for_troubles(frontend, "pools")
        expect(number(lab, "min(expires_at)", "lease") / 1e6 > time.time() + 3000, "the lease has not been extended")


@case("sqlite", "postgres", "mariadb")
def test_after_a_long_gap_leases_outlast_the_confirmation_of_the_clock(database: str) -> None:
    with Lab(database, pool_size=3) as lab:
        frontend, sender, capture = start(lab, lease_history=HISTORY), lab.sender(), lab.capture()
        given = lease_new_clients(sender, frontend, capture, [1, 2])
        wait_for_record(lab)
        frontend.stop()
        boot_days_later(lab, 400)
        frontend.start()
        wait_for_troubles(frontend, "clock")
        given |= lease_new_clients(sender, frontend, capture, [3])
        expect(len(given) == 3, f"an address was given twice: {given}")
        admin(lab.database, "clock confirm")
        wait_for_troubles(frontend)
        left = number(lab, "min(expires_at)", "lease") / 1e6 - time.time()
        expect(3000 < left < 3700, f"a lease ends in {left:.0f} s")
        sender.send(frontend.address, [discover(4, sender.address)])
        wait_for_troubles(frontend, "pools")
