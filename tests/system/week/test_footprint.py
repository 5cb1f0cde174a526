"""Counts the sessions, threads and transactions of a frontend with every feature, and checks that slow calls delay no lease."""
import glob
import os
import re
import time

from configuration.checking import checked, library
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.dns.devices import Device, device
from lab.dns.site import Settings, wait_for_both
from lab.process import text_of
from lab.trial import SESSIONS
from week.site import LASTING_SUBNET, Site

PURPOSES = ["commands", "dns", "events 1", "events 2", "housekeeping", "queries", "registration", "worker 1", "worker 2"]
ON_DEMAND = ["search"]
THREADS_MAX, IDLE_TRANSACTIONS_MAX, IDLE_SECONDS = 35, 23, 20


def in_pool(family: int, number: int) -> Device:
    return device(family, 1024 + number, f"pc{family}-{number}", LASTING_SUBNET)


class FullSite(Site):
    """The settings of the bad week, with a legal log, a hosts database, pings and lease queries."""
    frontend_count = 1

    def own_settings(self, number: int) -> Settings:
        settings = super().own_settings(number)
        for family, requester in ((4, "192.0.2.1"), (6, "2001:db8::1")):
            section = settings[f"Dhcp{family}"]
            section["hooks-libraries"] += [library("legal_log", {"path": self.directory, "base-name": f"legal{family}"}),
                                           library("lease_query", {"requesters": [requester]}), library("ping_check", {})]
            section.update({"hosts-databases": [section["lease-database"]], "multi-threading": {"thread-pool-size": 2}})
        return settings

    def open(self) -> None:
        super().open()
        wait_for_both(self.frontends[0])
        self.relay = self.devices()
        for family in (4, 6):
            self.relay.lease(in_pool(family, 1))
        self.wait_for_present(2)
        self.ask(self.frontends[0], "reservation-get-all", {"subnet-id": 1})
        self.command("config-backend-pull")

    def number(self, query: str) -> int:
        return int(self.database.rows(query)[0][0])


def transactions_per_second(site: FullSite) -> float:
    """By the server's log, because its statistics lag by up to ten seconds."""
    for statement in ("ALTER SYSTEM SET log_statement = 'all'", "ALTER SYSTEM SET log_line_prefix = '%a|%v|'",
                      "SELECT pg_reload_conf()"):
        site.database.primary.sql(statement)
    log = glob.glob(os.path.join(site.directory, "**", "db1.postgres.log"), recursive=True)[0]
    before, begun = len(text_of(log)), time.monotonic()
    time.sleep(IDLE_SECONDS)
    rate = len(set(re.findall(r"^leasehold .*\|(\d+/[1-9]\d*)\|", text_of(log)[before:], re.M))) / (time.monotonic() - begun)
    print(f"{rate:.1f} transactions a second")
    return rate


@case("postgres")
def test_an_idle_frontend_needs_few_sessions_threads_and_transactions(database: str) -> None:
    with FullSite(database) as site:
        site.open()
        threads = sorted(text_of(path).strip() for path in glob.glob(f"/proc/{site.frontends[0].process.pid}/task/*/comm"))
        print(f"{len(threads)} threads: {threads}")
        # The first measurement includes the end of the work for the leases.
        expect(any(1 < transactions_per_second(site) <= IDLE_TRANSACTIONS_MAX for _ in range(3)), "too many transactions")
        name = site.database.rows("SELECT name FROM leasehold.frontend")[0][0]
        names = sorted(row[0] for row in site.database.rows(f"SELECT application_name {SESSIONS}"))
        expect(names == [f"leasehold {purpose} of {name}" for purpose in PURPOSES], f"the sessions are {names}")
        said = checked(site.own_settings(1))
        expect(f"up to {len([*PURPOSES, *ON_DEMAND])} sessions" in said, f"the check says: {said}")
        # A sanitizer has a thread of its own.
        expect(len(threads) <= THREADS_MAX + ("LEASEHOLD_BIN" in os.environ), "too many threads")

        for family in (4, 6):
            site.relay.lease(in_pool(family, 2))
        site.wait_for_present(4)
        until(lambda: site.number("SELECT count(*) FROM leasehold.lease_event") == 0, PATIENCE, "the events to be delivered")


@case("postgres")
def test_a_slow_report_and_a_slow_outbox_delay_no_lease_beat_or_name(database: str) -> None:
    with FullSite(database) as site:
        site.open()
        site.database.primary.sql("""SET search_path TO leasehold;
            CREATE FUNCTION slow() RETURNS boolean LANGUAGE sql AS 'SELECT pg_sleep(60) IS NULL';
            ALTER TABLE lease_change ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
            ALTER TABLE lease_event ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
            CREATE POLICY slow ON lease_change
                USING (CASE WHEN current_setting('application_name') LIKE '% commands %' THEN slow() ELSE TRUE END);
            CREATE POLICY slow ON lease_event
                USING (CASE WHEN current_setting('application_name') LIKE '% events %' THEN slow() ELSE TRUE END)""")
        site.relay.lease(in_pool(4, 2))
        for _ in range(8):
            site.ask(site.frontends[0], "lease-history", {"ip-address": site.rows("address", "lease4")[0][0]}, seconds=0.1)
        sleeping = f"SELECT count(DISTINCT application_name) {SESSIONS} AND wait_event = 'PgSleep'"
        until(lambda: site.number(sleeping) == 2, PATIENCE, "the report and the deliverer to wait")

        def is_unhindered(number: int) -> bool:
            """Behind a slow call, these steps would take up to 5 s each."""
            beats = "SELECT max(beats) FROM leasehold.failover_member"
            begun, before = time.monotonic(), site.number(beats)
            site.relay.lease(in_pool(4, number))
            site.wait_for_present(number + 1)
            until(lambda: site.number(beats) >= before + 2, PATIENCE, "two beats")
            return time.monotonic() < begun + 4 and site.number(sleeping) == 2

        expect(any(is_unhindered(number) for number in range(3, 7)), "leases, names or beats wait for the slow calls")


@case("postgres")
def test_the_session_that_beats_never_waits_for_cluster_log(database: str) -> None:
    with FullSite(database) as site:
        site.open()
        site.database.primary.sql("""SET search_path TO leasehold;
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(60); RETURN NULL; END';
            CREATE TRIGGER slow BEFORE INSERT ON cluster_log EXECUTE FUNCTION slow()""")
        site.ask(site.frontends[0], "config-reload")  # adds an event to the journal
        sleeping = f"SELECT split_part(application_name, ' ', 2) {SESSIONS} AND wait_event = 'PgSleep'"
        waiting = {row[0] for row in until(lambda: site.database.rows(sleeping), PATIENCE, "the journal to be written")}
        expect(waiting == {"commands"}, f"these sessions wait for cluster_log: {waiting}")
        beats = "SELECT max(beats) FROM leasehold.failover_member"
        before = site.number(beats)
        until(lambda: site.number(beats) >= before + 2, PATIENCE, "two beats")


@case("postgres")
def test_the_workers_that_have_a_session_serve_all_clients(database: str) -> None:
    with FullSite(database) as site:
        site.open()
        frontend = site.frontends[0]
        site.database.primary.sql(f"""ALTER ROLE leasehold CONNECTION LIMIT 1;
            SELECT pg_terminate_backend(pid) {SESSIONS} AND application_name ~ ' (worker 1|housekeeping) '""")
        for number in range(2, 40):
            site.relay.lease(in_pool(6 if number % 2 else 4, number))
        expect("hosts-databases[0]" not in frontend.output(), "the hosts database is blamed for the session of one worker")
        expect("worker 1 lost its session" in frontend.output(), "the worker has not noticed")

        def health() -> str:
            return str(site.ask(frontend, "cluster-status"))

        until(lambda: "housekeeping has no session" in health(), PATIENCE, "the health to name housekeeping", pause=0.5)
        site.database.primary.sql("ALTER ROLE leasehold CONNECTION LIMIT -1")
        until(lambda: "housekeeping has no session" not in health(), PATIENCE, "the trouble to end", pause=0.5)
