"""db-upgrade while another session keeps a transaction open on a table that gets an index."""
import os
import pathlib
from unittest import mock

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.installs.released import restore
from lab.programs import LEASEHOLD_ADMIN, ROOT

SCHEMA_10 = pathlib.Path(ROOT) / "tests" / "released" / "schema-10"
SLEEP = 3 * PATIENCE


@case("mariadb", soak=("postgres",))
def test_the_upgrade_holds_nobody_up_and_names_the_session_in_its_way(database: str) -> None:
    with Lab(database) as lab:
        server = lab.database
        restore(server, SCHEMA_10, database)
        if database == "mariadb":
            server.stop()
            with mock.patch.dict(os.environ, TZ="CET-1"):  # InnoDB shows the host's local time
                server.start()
            server.sql(f"GRANT PROCESS ON *.* TO {server.user}")
            report = server.host.start("report", ["mariadb", "--no-defaults", f"--socket={server.socket}", server.name, "-e",
                                                  f"BEGIN; SELECT count(*) FROM reservation4; SELECT SLEEP({SLEEP})"])
            find = "SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT SLEEP%'"
            # What a frontend does for each client. It fails if it is queued behind the upgrade for two seconds.
            use, end = "SET lock_wait_timeout = 2; SELECT count(*) FROM reservation", "KILL {}"
            where = ["mysql", "-h", server.socket]
        else:
            write = "DELETE FROM leasehold.reservation WHERE false"
            report = server.start_sql("BEGIN", write, f"SELECT pg_sleep({SLEEP})")
            find = "SELECT pid FROM pg_stat_activity WHERE query LIKE 'SELECT pg_sleep%'"
            use, end = f"SET lock_timeout = '2s'; {write}", "SELECT pg_terminate_backend({})"
            where = ["pgsql", "-h", server.directory]
        lab.own(report)
        (session,), = until(lambda: server.rows(find), PATIENCE, "the report to begin")
        upgrade = lab.own(server.host.start("upgrade", [LEASEHOLD_ADMIN, "db-upgrade", *where, "-u", server.user, "-n",
                                                        server.name], environment={"LEASEHOLD_DB_PASSWORD": server.password}))

        def is_named() -> bool:
            server.sql(use)
            expect(upgrade.alive, upgrade.output())
            return f"in the way: session {session} of" in upgrade.output()

        until(is_named, PATIENCE, "db-upgrade to name the report", pause=0.2)
        server.sql(end.format(session))
        expect(upgrade.wait() == 0, upgrade.output())
