#pragma once
// What a session asks of a server before it is one, and what it hears of its settings later.

#include <string_view>

#include "store/session.h"

namespace leasehold::statements {

/// MySQL only. From a table, if only a derived one: a Galera node that is cut off from the others,
/// or has not caught up with them, refuses that (1047), but tells its variables.
/// MariaDB 12 answers OFF where all others answer 0. A reader of Amazon Aurora has only
/// innodb_read_only on.
inline constexpr std::string_view kTakesNoWrites =
    "SELECT * FROM (SELECT CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF')"
    " OR CAST(@@GLOBAL.innodb_read_only AS CHAR) NOT IN ('0', 'OFF') AS refuses) AS server";

/// PostgreSQL only: 1 on a standby, and under default_transaction_read_only.
inline constexpr std::string_view kIsReadOnly =
    "SELECT (current_setting('transaction_read_only') = 'on')::integer";

/// PostgreSQL only: how many commits of frontends a synchronous standby has owed for longer than a
/// call waits.
inline constexpr std::string_view kOwedByStandby = R"(SELECT count(*) FROM pg_stat_activity
    WHERE wait_event = 'SyncRep' AND usename = current_user AND application_name LIKE 'leasehold%'
    AND query_start < clock_timestamp() - interval '4 seconds')";

/// MySQL only. On MariaDB one row, whose value counts the threads that apply a primary's log. MySQL
/// has no such row, and tells that only to privileged users.
inline constexpr std::string_view kReplicaThreads = "SHOW GLOBAL STATUS LIKE 'Slaves_running'";

/// MySQL only, where the server knows the variable: is it a node of a Galera cluster?
inline constexpr std::string_view kIsGaleraNode =
    "SELECT CAST(@@wsrep_on AS CHAR) NOT IN ('0', 'OFF')";

/// PostgreSQL only: settings that a server may not know yet, or not take a value for: on Windows it
/// cannot check connections. Two bounds for clients that are gone, and two for the planner.
inline constexpr std::string_view kWhereKnown[] = {
    "SELECT set_config('tcp_user_timeout', '35s', false)"
    " WHERE current_setting('tcp_user_timeout', true) IS NOT NULL",
    "SELECT set_config('client_connection_check_interval', '2s', false)"
    " WHERE current_setting('client_connection_check_interval', true) IS NOT NULL",
    "SELECT set_config('jit', 'off', false) WHERE current_setting('jit', true) IS NOT NULL",
    "SELECT set_config('plan_cache_mode', 'force_generic_plan', false)"
    " WHERE current_setting('plan_cache_mode', true) IS NOT NULL"};

/// PostgreSQL only: a value that a session sets outlives a reload of the server's settings.
inline constexpr std::string_view kDurableCommits =
    "SELECT set_config(name, CASE setting WHEN 'off' THEN 'on' ELSE setting END, false) "
    "FROM pg_settings WHERE name = 'synchronous_commit'";

/// PostgreSQL only, before the quoted name of a prepared statement: the types that it takes.
inline constexpr std::string_view kParameterTypes =
    "SELECT unnest(parameter_types)::oid::int8 FROM pg_prepared_statements WHERE name = ";

/// Row: how many standbys there are, and why commits wait for none, or "". Backups and logical
/// replication are no standbys; an unused physical slot stands for one that is away. sync_state is
/// NULL without pg_monitor: the settings then decide, since a commit waits until it has a standby.
inline constexpr std::string_view kPostgresStandbys = R"(SELECT
    (SELECT count(*) FROM pg_stat_replication r
     WHERE coalesce(application_name, '') NOT IN
           ('pg_basebackup', 'pg_receivewal', 'barman_receive_wal', 'barman_streaming_backup')
     AND NOT EXISTS (SELECT 1 FROM pg_replication_slots s
                     WHERE s.active_pid = r.pid AND s.slot_type = 'logical'))
    + (SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active),
    CASE WHEN current_setting('synchronous_standby_names') = ''
         THEN 'synchronous_standby_names is empty'
         WHEN current_setting('synchronous_commit') = 'local' THEN 'synchronous_commit is local'
         WHEN (SELECT bool_and(sync_state = 'async') FROM pg_stat_replication)
         THEN 'synchronous_standby_names names none of them'
         ELSE '' END)";

/// Rows: name and value of those that the server knows. Only MariaDB counts its replicas here.
inline constexpr std::string_view kMySqlReplication =
    "SHOW GLOBAL STATUS WHERE Variable_name IN ('Slaves_connected', 'wsrep_cluster_size',"
    " 'Rpl_semi_sync_master_status', 'Rpl_semi_sync_master_clients',"
    " 'Rpl_semi_sync_source_status', 'Rpl_semi_sync_source_clients')";
inline constexpr std::string_view kMySqlSessions = "SHOW PROCESSLIST";

/// The server's settings, as "name = value, …", by which a crash loses what was committed; "" if
/// there are none. They may change at any time, and a session has no say in them.
constexpr std::string_view settings_that_lose_commits(Dialect dialect) {
    switch (dialect) {
        case Dialect::Postgres:
            return "SELECT concat_ws(', ',"
                   " CASE current_setting('fsync') WHEN 'off' THEN 'fsync = off' END,"
                   " CASE current_setting('full_page_writes') WHEN 'off'"
                   " THEN 'full_page_writes = off' END)";
        case Dialect::MySql:
            // What is in no binary log after a crash is rolled back, whatever InnoDB has.
            return "SELECT CONCAT_WS(', ', IF(@@GLOBAL.innodb_flush_log_at_trx_commit IN (1, 3), "
                   "NULL,"
                   " CONCAT('innodb_flush_log_at_trx_commit = ',"
                   " @@GLOBAL.innodb_flush_log_at_trx_commit)),"
                   " IF(@@GLOBAL.log_bin = 0 OR @@GLOBAL.sync_binlog = 1, NULL,"
                   " CONCAT('sync_binlog = ', @@GLOBAL.sync_binlog)))";
        case Dialect::Sqlite:
            break;
    }
    return "SELECT ''";
}

}  // namespace leasehold::statements
