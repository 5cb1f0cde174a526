"""Another session's lock, or a full disk: the log and the frontend's health name the cause while it lasts, and clients
that it does not concern are served."""
import contextlib
import os
import sqlite3
from collections.abc import Iterator
from typing import Any

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.packets import bootrequest, hwaddr_of, lease_new_clients, packed
from lab.pairs import command, socket_of
from lab.troubles import SmallDisk
from lab.wire.dhcp import TYPE

GONE = "LEASEHOLD_DB_HELD_UP_ENDED the lock is gone"


class Site:
    """One frontend with one worker, and the clients 1 to 10 with a lease each."""
    def __init__(self, lab: Lab, **keywords: Any) -> None:
        self.frontend, settings = lab.frontend(), lab.configuration()
        settings["Dhcp4"].update({"multi-threading": {"thread-pool-size": 1}, **keywords,
                                  "control-sockets": [{"socket-type": "unix", "socket-name": socket_of(self.frontend)}]})
        self.frontend.configure(settings)
        self.frontend.start()
        self.sender, self.capture = lab.sender(), lab.capture()
        leases = lease_new_clients(self.sender, self.frontend, self.capture, range(1, 11))
        self.address = {number: address for address, hwaddr in leases.items() for number in range(1, 11)
                        if hwaddr == hwaddr_of(number)}

    def renew(self, *numbers: int) -> None:
        self.sender.send(self.frontend.address, [
            bootrequest(number, [(TYPE, b"\x03")], ciaddr=self.address[number], giaddr=self.sender.address)
            for number in numbers])

    def is_renewed(self, number: int, after: tuple[int, ...] = ()) -> None:
        """Asks until the client hears an ACK. The clients in `after` ask just before it."""
        def acks() -> int:
            return len(self.capture.messages("ACK", hwaddr=hwaddr_of(number)))

        before = acks()
        until(lambda: acks() > before or self.renew(*after, number), PATIENCE, f"an ACK for client {number}", pause=0.3)

    def trouble(self) -> str:
        own, = command(self.frontend, "cluster-status")["arguments"]["members"]
        return "" if own["health"] == "OK" else str(own["health-reason"])

    def reports(self, words: str, asking: int) -> str:
        until(lambda: words in self.trouble() or self.renew(asking), PATIENCE, f"the health to say {words!r}", pause=0.3)
        self.frontend.process.wait_for(words)
        return self.trouble()

    def recovers(self, line: str) -> None:
        self.frontend.process.wait_for(line)
        until(lambda: not self.trouble(), PATIENCE, "the health to be OK")


@contextlib.contextmanager
def holding(lab: Lab, statement: str, on_primary: bool = False) -> Iterator[str]:
    """Keeps the statement's locks in an open transaction. Yields the id of that session. `on_primary` is for a lab with a
    pair of servers."""
    server = lab.database.primary if on_primary else lab.database
    if lab.database_kind == "sqlite":
        with contextlib.closing(sqlite3.connect(server.file, timeout=PATIENCE)) as connection:
            connection.execute("BEGIN IMMEDIATE")
            yield ""
        return
    if lab.database_kind == "postgres":
        lab.own(server.start_sql("SET search_path TO leasehold", "BEGIN", statement, f"SELECT pg_sleep({5 * PATIENCE})"))
        find, end = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'", "SELECT pg_terminate_backend({})"
    else:
        lab.own(server.host.start("holder", ["mariadb", "--no-defaults", f"--socket={server.socket}", "--user=root", server.name,
                                             "-e", f"BEGIN; {statement}; SELECT SLEEP({5 * PATIENCE})"]))
        find, end = "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'", "KILL {}"
    session = until(lambda: server.rows(find), PATIENCE, "the other session to have its locks")[0][0]
    yield session
    server.sql(end.format(session))


def milliseconds_waited(lab: Lab) -> int:
    """For locked rows, by all sessions of MariaDB."""
    return int(lab.database.rows("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_time'")[0][1])


@case("mariadb", "postgres")
def test_locked_leases_are_named_and_hold_up_no_other_client(database: str) -> None:
    with Lab(database) as lab:
        if database == "mariadb":
            lab.database.sql(f"GRANT PROCESS ON *.* TO {lab.database.user}")
        site, locked = Site(lab), (1, 2, 3)
        literal = "x'{}'" if database == "mariadb" else "'\\x{}'"
        keys = [literal.format(packed(site.address[number]).hex()) for number in locked]
        with holding(lab, "; ".join(f"SELECT 1 FROM lease WHERE address = {key} FOR UPDATE" for key in keys)) as session:
            said = site.reports("another session has locked rows of the table lease", asking=1)
            expect(site.address[1] in said and f" {session}" in said, f"session {session} has {site.address[1]}, but: {said}")
            site.frontend.process.wait_for("LOST_RACE.*another session")
            before = milliseconds_waited(lab) if database == "mariadb" else 0
            for number in (4, 5, 6):
                site.is_renewed(number, after=locked)
            expect(database != "mariadb" or milliseconds_waited(lab) - before < 1000, "the worker has waited for a known lock")
            answer = command(site.frontend, "lease4-del", ip_address=site.address[1])
            expect(answer["result"] == 1 and "locked" in answer["text"], f"lease4-del answers {answer}")
        site.recovers(GONE)
        site.is_renewed(1)


@case("postgres", soak=("mariadb", "sqlite"))
def test_a_locked_table_is_named(database: str) -> None:
    with Lab(database) as lab:
        site = Site(lab, **{"lease-history": {"enabled": True}})
        with holding(lab, "LOCK TABLE lease_change" + " WRITE" * (database == "mariadb")) as session:
            said = site.reports("locked the " + ("SQLite database" if database == "sqlite" else "table lease_change"), asking=1)
            expect(database != "postgres" or f"process {session} " in said, f"process {session} has the lock, but: {said}")
        site.recovers(GONE)
        site.is_renewed(1)


@case("mariadb", soak=("postgres",))
def test_locks_on_the_frontends_own_rows_are_named_and_clients_are_served(database: str) -> None:
    with Lab(database) as lab:
        site = Site(lab)
        with holding(lab, "SELECT 1 FROM frontend FOR UPDATE; SELECT 1 FROM failover_member FOR UPDATE"):
            until(lambda: all(f"locked the table {table}" in site.trouble() for table in ("frontend,", "failover_member")),
                  PATIENCE, "the health to name both locks", pause=0.3)
            site.is_renewed(1)
            expect(command(site.frontend, "cluster-status")["arguments"]["health"] == "Impaired", site.trouble())
        site.recovers("LEASEHOLD_FAILOVER_PROTECTED")


@case("sqlite")
def test_a_full_disk_is_named(database: str) -> None:
    with Lab(database) as lab:
        folder = os.path.join(lab.directory, "disk")
        os.mkdir(folder)
        disk = lab.own(SmallDisk(folder, 16, 0))
        lab.database.file = os.path.join(folder, "leases.sqlite")
        site = Site(lab)
        disk.fill()
        site.reports("the database's disk is full", asking=1)
        disk.free()
        site.is_renewed(1)
        site.recovers("LEASEHOLD_DB_DISK_FULL_ENDED")
