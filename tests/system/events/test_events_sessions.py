"""How many sessions of its database a frontend takes."""
import os
import re

from configuration.checking import checked, library
from events.site import EventsLab
from lab import PATIENCE, until
from lab.cases import case
from lab.claims import expect
from lab.dns.devices import device
from lab.trial import SESSIONS
from scripts.recording import legal_lines, write_program

LOGS = 20


def sessions_of(lab: EventsLab) -> int:
    return int(lab.database.sql(f"SELECT count(*) FROM pg_stat_activity WHERE usename = '{lab.database.user}'"))


@case("postgres")
def test_libraries_share_a_few_sessions_and_a_slow_one_delays_no_other(database: str) -> None:
    with EventsLab(database) as lab:
        started = os.path.join(lab.directory, "started")
        script = write_program(os.path.join(lab.directory, "slow"), f"#!/bin/sh\ntouch {started}\nexec sleep 600\n")
        settings = lab.subscribed()
        settings["Dhcp4"]["hooks-libraries"] = [
            library("run_script", {"name": script, "delivery": "once", "timeout": 600000}),
            *(library("legal_log", {"path": lab.directory, "base-name": f"log{number}"}) for number in range(LOGS))]
        frontend, relay = lab.serve(settings), lab.devices()
        relay.lease(device(4, 1, "one"))
        until(lambda: os.path.exists(started), PATIENCE, "the script to start")
        relay.lease(device(4, 2, "two"))
        until(lambda: all("10.1.0.2 " in "".join(legal_lines(lab.directory, f"log{number}")) for number in range(LOGS)),
              PATIENCE, "every log to have the second lease")
        expect(sessions_of(lab) < LOGS, f"the frontend has {sessions_of(lab)} sessions")
        expect("more than 16 entries" in frontend.output(), "the log does not warn")
        expect(frontend.stop() == 0, "the frontend did not stop cleanly")


@case("postgres")
def test_the_check_counts_the_sessions_that_a_frontend_takes(database: str) -> None:
    with EventsLab(database) as lab:
        settings = lab.settings(None)
        for section in settings.values():
            section.update({"event-subscribers": [{"name": "a", "program": "/bin/true"}],
                            "hooks-libraries": [library("legal_log", {"path": lab.directory})] * 3})
        said = checked(settings)
        counted = re.search(r"up to (\d+) sessions", said)
        expect(counted, f"the check says: {said}")
        lab.serve(settings)
        lab.command("events-test", {"name": "a"})  # opens the session for commands
        until(lambda: sessions_of(lab) == int(counted[1]), PATIENCE, f"{counted[1]} sessions", pause=0.2)


@case("postgres")
def test_the_check_counts_the_session_of_each_legal_log_at_the_same_server(database: str) -> None:
    with EventsLab(database) as lab:
        def counted(parameters: dict[str, object]) -> int:
            settings = lab.subscribed()
            settings["Dhcp4"]["hooks-libraries"] = [library("legal_log", parameters)] * 2
            return int(re.findall(r"up to (\d+) sessions", checked(settings))[0])

        in_files = counted({"path": lab.directory})
        in_tables = counted(lab.database.configuration() | {"name": "kea"})
        expect(in_tables == in_files + 2, f"{in_tables} sessions with tables, {in_files} with files")


@case("postgres")
def test_only_retry_settings_of_its_own_give_a_hosts_database_more_sessions(database: str) -> None:
    with EventsLab(database) as lab:
        settings = lab.settings(None)
        plain = lab.database.configuration()

        def counted_with(of_leases: dict[str, object], of_hosts: dict[str, object]) -> int:
            for section in settings.values():
                section.update({"lease-database": plain | of_leases, "hosts-databases": [plain | of_hosts],
                                "multi-threading": {"thread-pool-size": 1}})
            return int(re.findall(r"up to (\d+) sessions", checked(settings))[0])

        shared = counted_with({}, {})
        for retries in ({"max-reconnect-tries": 99}, {"reconnect-wait-time": 500}, {"on-fail": "serve-retry-continue"}):
            counts = [counted_with(retries, {}), counted_with(retries, retries), counted_with({}, retries)]
            expect(counts == [shared, shared, shared + 1], f"with {retries}, the check counts {counts} beside {shared}")
        lab.serve(settings)
        lab.devices().lease(device(4, 1, "one"))
        names = [row[0] for row in lab.database.rows(f"SELECT application_name {SESSIONS} AND application_name ~ 'worker'")]
        expect(sorted(name.split(" of ")[0] for name in names) == ["leasehold worker 1", "leasehold worker 1 hosts"], str(names))
