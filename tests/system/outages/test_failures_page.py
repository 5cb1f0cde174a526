"""docs/failures.md says what to do when something fails: each of its rows has a test, named here. Frontends write the
log lines that it and docs/operations.md name."""
import os
import re

from lab.cases import case, find_cases
from lab.claims import expect, fails
from lab.programs import ROOT, SYSTEM_TESTS

PAGE, OPERATIONS = (os.path.join(ROOT, "docs", name) for name in ("failures.md", "operations.md"))

OLD_PRIMARY = "old_primary.frontends_refuse_the_old_primary_and_fail_back_to_it_once_it_is_rebuilt"
STRAY_FRONTEND = "old_primary.a_frontend_that_started_on_the_old_primary_leaves_it_and_reports_its_conflicts"
# By how a row begins: the tests that run what it tells.
TESTS = {
    "`DHCP4_DB_RECONNECT_LOST_CONNECTION`": """ReconnectingStore.TellsWhenItIsLostAndWhenItIsBack
        ReconnectingStore.WaitsLongerAndLongerUpToTenSeconds
        ReconnectingStore.SessionsOfAFrontendTakeTurnsAndTheFirstThatSucceedsCallsTheOthers""",
    "`DHCP4_DB_RECONNECT_SUCCEEDED`": "ReconnectingStore.TellsWhenItIsLostAndWhenItIsBack",
    "`DHCP4_FATAL_DB_RECONNECT_FAILED`": """ReconnectingStore.KeepsToWhatTheConfigurationGives
        reconnect.reconnecting_ends_as_the_configuration_says""",
    "a line above with `hosts-databases[…]`": """HostsTest.AreUnknownWhileOneOfThemIsAway
        HostsTest.OneWorkerLooksForWhatIsAwayWithGrowingWaitsAndTheOthersDoNotWait""",
    "`LEASEHOLD_HOSTS_DB_ROW`": "HostContract.LeavesOutAnOptionThatCannotBeAndKeepsTheRest",
    "`DHCP4_DB_NOT_READY`": """faults.a_frontend_waits_for_a_database_that_is_not_there_yet
        failures.a_schema_of_another_release_is_not_touched WaitForDatabase.KeepsTryingAndSaysSo""",
    "`DHCP4_INIT_FAIL`": """failures.a_schema_of_another_release_is_not_touched WaitForDatabase.TriesOnceIfRetryOnStartupIsFalse
        WaitForDatabase.GivesUpAtOnceOnASchemaThatIsUnfit cluster_process.of_two_that_start_at_once_with_one_name_one_serves""",
    "`LEASEHOLD_SCHEMA_TOO_NEW`": """Registration.NoticesASchemaThatIsTooNewAndSaysSoOnce
        reconnect.reconnecting_ends_as_the_configuration_says""",
    "`LEASEHOLD_DB_HELD_UP`": """failures.a_lock_on_the_lease_table_costs_its_time_and_no_session
        failures.a_long_lock_on_the_lease_table_costs_its_time_and_no_session
        obstacles.locked_leases_are_named_and_hold_up_no_other_client obstacles.a_locked_table_is_named
        RowLocks.OneHeldRowCostsItsBatchTwoWaitsWhateverItsSize
        RowLocks.ATableHeldByOthersIsBusyAndTheSessionServesAtOnceAfterwards""",
    "`LEASEHOLD_DB_DISK_FULL`": "obstacles.a_full_disk_is_named",
    "`LEASEHOLD_DB_NOT_DURABLE`": """Registration.TellsOnceOfSettingsByWhichACrashLosesLeases
        RegistryOfAServer.TellsOfSettingsThatLoseCommitsInPostgres RegistryOfAServer.TellsOfSettingsThatLoseCommitsInMariaDb""",
    "`LEASEHOLD_DB_STANDBY_ASYNCHRONOUS`": """failures_standby.check_and_the_log_warn_of_an_asynchronous_standby
        mariadb.check_and_the_log_warn_of_a_replica_without_semi_sync""",
    "`LEASEHOLD_REGISTRATION_FAILED`": "Registration.LogsADatabaseThatIsAwayOnceAndItsReturn",
    "`LEASEHOLD_POOLS_NOT_WRITTEN`": "Registration.PoolsThatCannotBeWrittenStopNothingAndAreTriedWithEveryBeat",
    "`LEASEHOLD_CLOCK_SET_BACK`": """Housekeeping.ReadsTheTableAgainOnceTheClockWasSetBack
        Contract.ALeaseThatWasFoundExpiredTooEarlyIsStillItsClients""",
    "`DHCP4_PACKET_PROCESS_REFUSED`": "Contract.OneUnstorableExchangeDoesNotHurtTheOther63",
    "`Connection refused`": """failures.a_restart_of_the_server_costs_seconds faults.nobody_is_answered_while_the_database_is_down
        failures.no_ack_is_lost_when_the_server_is_killed_under_load mariadb.no_ack_is_lost_when_the_server_is_killed_under_load
        failures.killed_backends_and_cancelled_statements_cost_no_lease PostgresServer.KilledSessionsCostNoLeaseAndInventNone
        MariaDbServer.KilledSessionsCostNoLeaseAndInventNone""",
    "`no answer in time`": """failures.a_server_that_hangs_costs_its_sessions_and_no_lease
        failures.a_backend_that_hangs_costs_one_worker_its_session failures.a_way_to_the_database_that_is_too_slow_costs_service
        PostgresServer.AStatementEndsAtTheDeadlineByLosingItsConnection
        MariaDbServer.AStatementEndsAtTheDeadlineByLosingItsConnection""",
    "`too many connections`": "failures.without_a_free_connection_a_frontend_waits_for_one",
    "`read-only`": """failures.a_server_that_turns_read_only_is_left_alone_until_it_takes_writes
        failures_standby.a_frontend_on_a_read_only_replica_says_so_and_serves_once_it_is_promoted
        PostgresServer.AWriteThatAReadOnlyServerRefusesIsNotInDoubt MariaDbServer.ThatTakesNoWritesIsRefused""",
    "`commits wait for a synchronous standby`": """failures_standby.nobody_hears_ack_while_the_synchronous_standby_stands_still
        PostgresServer.AWaitForAStandbyThatIsCancelledIsNoProof""",
    "`No space left on device`": """failures.a_full_disk_costs_service_and_no_lease_and_room_brings_it_back
        ReconnectingStore.SessionThatOnlyReadsDoesNotResetTheWait""",
    "`WSREP has not yet prepared node`": """galera.a_node_is_killed_and_one_is_cut_off_and_both_come_back
        MariaDbGalera.ANodeThatIsCutOffIsNoDatabase""",
    "`was removed, renamed or replaced`": """SqliteFile.ThatIsRemovedWhileItIsOpenTakesNoMoreLeases
        SqliteFile.ThatIsReplacedByABackupIsOpenedAnew""",
    "a frontend or its host": """failover.the_others_serve_on_when_one_of_three_is_killed_under_load_and_it_rejoins
        PostgresServer.ATransactionThatIsLeftAloneLetsGoOfItsRows MariaDbServer.ATransactionThatIsLeftAloneLetsGoOfItsRows""",
    "the primary, with a synchronous standby": """failures_standby.a_promotion_after_a_minute_is_found_within_seconds
        failures_standby.no_ack_is_lost_when_the_primary_is_killed_and_its_standby_promoted_under_load""",
    "the primary, with an asynchronous standby": "repair.two_frontends_restore_what_a_promoted_standby_lacks",
    "`LEASEHOLD_FAILOVER_NOTICED`": "RepairContract.TwoFrontendsRestoreEveryRowExactlyBehindTheBarrier",
    "`LEASEHOLD_FAILOVER_REPAIRED`": "repair.no_lease_is_lost_when_a_replica_that_lags_takes_over",
    "`LEASEHOLD_FAILOVER_INCOMPLETE`": """RepairContract.AMemoryThatDoesNotReachBackIsReported
        repair.the_cluster_reports_a_possible_loss_when_a_frontend_dies_with_the_primary""",
    "`LEASEHOLD_FAILOVER_INCOMPLETE_ENDED`": STRAY_FRONTEND,
    "`LEASEHOLD_FAILOVER_CONFLICT`": "RepairContract.ALateFrontendIsReportedAndTakesNoAddressBack",
    "`LEASEHOLD_FAILOVER_UNPROTECTED`": "RepairContract.AFrontendServesWithoutItsTablesAndWarnsOnce",
    "`LEASEHOLD_FAILOVER_WRITES_NOT_KEPT`": "old_primary.a_frontend_that_is_restarted_during_a_failover_restores_its_leases",
    "`LEASEHOLD_DB_REPLACED`": OLD_PRIMARY,
    "`LEASEHOLD_DB_REPLACED_ENDED`": OLD_PRIMARY,
    "`LEASEHOLD_CLUSTER_SPLIT`": STRAY_FRONTEND,
    "a Galera node": "galera.no_ack_is_lost_when_a_node_is_cut_off_and_another_killed_and_their_frontends_go_on",
}


def sources(folder, ending):
    for path, _, names in os.walk(os.path.join(ROOT, folder)):
        for name in names:
            if name.endswith(ending):
                with open(os.path.join(path, name), encoding="utf-8") as text:
                    yield text.read()


def tests_there_are():
    """Cases of tests/system, and of GoogleTest as Fixture.Name."""
    found = {one.name.partition("[")[0] for one in find_cases(SYSTEM_TESTS)}
    for text in sources("tests", "_test.cpp"):
        found |= {".".join(names) for names in re.findall(r"^TEST(?:_[FP])?\(\s*(\w+),\s*(\w+)\)", text, re.MULTILINE)}
    return found


def rows_of(page):
    """The first cell of each row of each table but its head."""
    tables = re.findall(r"^\|[^\n]*\n\|[-| ]+\|\n((?:\|[^\n]*\n)+)", page, re.MULTILINE)
    return [line[1:].partition(" |")[0].strip() for table in tables for line in table.splitlines()]


def every_row_has_its_test(page, tests):
    rows = rows_of(page)
    expect(len(rows) > 10, f"{len(rows)} rows")
    for row in rows:
        expect(sum(row.startswith(begin) for begin in TESTS) == 1, f"TESTS has no test, or two, of the row: {row}")
    for begin, named in TESTS.items():
        expect(any(row.startswith(begin) for row in rows), f"no row begins with {begin}")
        missing = [name for name in named.split() if name not in tests]
        expect(not missing, f"{begin}: there is no test {missing}")


def every_line_of_the_log_is_one(page, program):
    lines = set(re.findall(r"`((?:ALLOC_ENGINE|DHCP4|HA|LEASEHOLD)_[A-Z_0-9]+)`", page))
    expect(lines, "no line of the log is named")
    missing = sorted(line for line in lines if not re.search(f'"{line}[" ]', program))
    expect(not missing, f"no frontend says {missing}")


@case()
def test_every_row_has_a_test_that_is_there():
    with open(PAGE, encoding="utf-8") as failures, open(OPERATIONS, encoding="utf-8") as operations:
        page, other_page = failures.read(), operations.read()
    tests, program = tests_there_are(), "".join(sources("frontend", ".cpp"))
    every_row_has_its_test(page, tests)
    every_line_of_the_log_is_one(page + other_page, program)
    fails(every_row_has_its_test, page, tests - {"failures.a_restart_of_the_server_costs_seconds"})
    fails(every_row_has_its_test, page.replace("| `read-only` |", "| `another` |"), tests)
    fails(every_line_of_the_log_is_one, page, program.replace('"LEASEHOLD_DB_HELD_UP"', ""))
