#include "admin/migrate/schema_statements.h"

#include <openssl/evp.h>

#include <memory>
#include <optional>

#include "base/bytes.h"
#include "base/text.h"

namespace leasehold {

namespace {

constexpr SchemaStatements kPostgres = {
    .on_connect =
        "SET search_path = leasehold; SET client_min_messages = warning;"
        "SET statement_timeout = 0",
    .wait_not = "SET lock_timeout = '1ms'",
    .wait_a_minute = "SET lock_timeout = '60s'",
    .wait_as_a_step = "SET lock_timeout = '5s'",
    // Autovacuum, which has no user, gives way only to a session that has waited for a second.
    .wait_briefly = R"sql(
        SELECT set_config('lock_timeout',
                          CASE count(*) WHEN 0 THEN '100ms' ELSE '1500ms' END, false)
          FROM pg_locks l JOIN pg_class c ON c.oid = l.relation JOIN pg_stat_activity a USING (pid)
         WHERE c.relnamespace = to_regnamespace('leasehold') AND a.datname = current_database()
           AND a.usesysid IS NULL)sql",
    .wait_after_long_try = "",
    .pause = "SELECT extract(epoch FROM clock_timestamp())::bigint FROM pg_sleep(0.4)",
    // The start of another role's transaction is hidden.
    .blockers = R"sql(
        SELECT DISTINCT 'session ' || l.pid || coalesce(' of ' || a.usename, '')
          FROM pg_locks l JOIN pg_class c ON c.oid = l.relation JOIN pg_stat_activity a USING (pid)
         WHERE c.relnamespace = to_regnamespace('leasehold') AND a.datname = current_database()
           AND l.granted AND l.pid <> pg_backend_pid()
           AND coalesce(a.xact_start < now() - interval '1 second', a.usename <> current_user)
         ORDER BY 1 LIMIT 10)sql",
    .visible_blockers = "",
    .blocker_advice = "SELECT pid, usename, query FROM pg_stat_activity ORDER BY xact_start",
    // The number is "leasehld" in ASCII; it is this database's alone.
    .lock = "SELECT pg_advisory_lock(7810756276994468964)",
    .unlock = "SELECT pg_advisory_unlock(7810756276994468964)",
    .abandon_lock = "SELECT pg_advisory_unlock(7810756276994468964)",
    .lock_answer = "",
    .list_tables = R"sql(
        SELECT CASE n.nspname WHEN 'leasehold' THEN '' ELSE n.nspname || '.' END || c.relname
          FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
         WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f')
           AND n.nspname <> 'information_schema' AND n.nspname NOT LIKE 'pg\_%'
           AND NOT EXISTS (SELECT 1 FROM pg_depend d
                            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid
                              AND d.deptype = 'e')
         ORDER BY 1)sql",
    .read_version = "SELECT version, oldest_compatible FROM leasehold.schema_version",
    .schema_missing =
        "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM pg_namespace WHERE nspname = 'leasehold')",
    .create_schema = "CREATE SCHEMA leasehold",
    .grant_needed =
        "SELECT format('GRANT CREATE ON DATABASE %I TO %I',"
        " current_database(), current_user)",
    .transaction_per_statement = true,
    .finish = "",
    .finish_answer = "",
};

constexpr SchemaStatements kSqlite = {
    .on_connect = "",
    .wait_not = "PRAGMA busy_timeout = 0",
    .wait_a_minute = "PRAGMA busy_timeout = 60000",
    .wait_as_a_step = "",
    .wait_briefly = "",
    .wait_after_long_try = "",
    .pause = "",
    .blockers = "",
    .visible_blockers = "",
    .blocker_advice = "",
    .lock = "BEGIN EXCLUSIVE",
    .unlock = "COMMIT",
    .abandon_lock = "ROLLBACK",
    .lock_answer = "",
    .list_tables = R"sql(
        SELECT name FROM sqlite_master
         WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite\_%' ESCAPE '\' ORDER BY 1)sql",
    .read_version = "SELECT version, oldest_compatible FROM schema_version",
    .schema_missing = "",
    .create_schema = "",
    .grant_needed = "",
    .transaction_per_statement = false,
    // Stays in the file. Not before the file is known to be ours, and not inside a transaction.
    .finish = "PRAGMA journal_mode = WAL",
    .finish_answer = "wal",
};

// The lock is the server's own, by name, so the database's name is in it (64 octets at most). It
// does not pass from node to node of a Galera cluster.
constexpr SchemaStatements kMySql = {
    .on_connect = "",
    .wait_not = "SET @leasehold_wait = 0",
    .wait_a_minute = "SET @leasehold_wait = 60",
    .wait_as_a_step = "SET SESSION lock_wait_timeout = 5",
    // MySQL cannot wait for less than a second, so it pauses longer.
    .wait_briefly = "SET SESSION lock_wait_timeout = /*!80000 1 */ /*M!100000 0 */",
    .wait_after_long_try = "SET SESSION lock_wait_timeout = 1",
    .pause = "SELECT CAST(UNIX_TIMESTAMP() + SLEEP(/*!80000 4 */ /*M!100000 0.1 */) AS SIGNED)",
    // Needs the right PROCESS. Without it a user sees only its own sessions, and no transactions.
    // trx_started is in the host's time zone, whatever the session's is.
    .blockers = R"sql(
        SELECT CONCAT('session ', p.ID, ' of ', p.USER, '@', p.HOST)
          FROM information_schema.INNODB_TRX t
          JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
         WHERE CONVERT_TZ(t.trx_started, 'SYSTEM', '+00:00') < UTC_TIMESTAMP() - INTERVAL 1 SECOND
        ORDER BY t.trx_started LIMIT 10)sql",
    .visible_blockers = R"sql(
        SELECT CONCAT('session ', ID, ' of ', USER, '@', HOST) FROM information_schema.PROCESSLIST
         WHERE COMMAND = 'Query' AND TIME >= 1 AND ID <> CONNECTION_ID() LIMIT 10)sql",
    .blocker_advice = "SELECT trx_mysql_thread_id, trx_started FROM information_schema.INNODB_TRX",
    .lock = "SELECT CAST(GET_LOCK(@leasehold_lock, COALESCE(@leasehold_wait, 0)) AS CHAR)",
    .unlock = "DO RELEASE_LOCK(@leasehold_lock)",
    .abandon_lock = "DO RELEASE_LOCK(@leasehold_lock)",
    .lock_answer = "1",
    .list_tables = R"sql(
        SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()
         ORDER BY 1)sql",
    .read_version = "SELECT version, oldest_compatible FROM schema_version",
    .schema_missing = "",
    .create_schema = "",
    .grant_needed = "",
    .transaction_per_statement = false,
    .finish = "",
    .finish_answer = "",
};

/// The digest is only a name, so it is computed even on a host whose OpenSSL is in FIPS mode.
std::optional<Bytes> md5_of_name(std::string_view name) {
    constexpr std::size_t kMd5Size = 16;
    const std::unique_ptr<OSSL_LIB_CTX, decltype(&OSSL_LIB_CTX_free)> library(OSSL_LIB_CTX_new(),
                                                                              OSSL_LIB_CTX_free);
    Bytes digest(kMd5Size);
    const int done = EVP_Q_digest(library.get(), "MD5", "-fips", name.data(), name.size(),
                                  digest.data(), nullptr);
    return done == 1 ? std::optional(digest) : std::nullopt;
}

}  // namespace

Result<void> name_migration_lock(Session& session) {
    if (session.dialect() != Dialect::MySql) return {};
    const auto database = session.run_raw("SELECT COALESCE(DATABASE(), '')");
    if (!database) return fail(database.error().message);
    // MySQL has had no MD5() since 9.6.
    const auto digest = md5_of_name(std::get<std::string>(database->rows.at(0).at(0)));
    if (!digest) return fail("cannot name the lock: enable OpenSSL's default provider, for MD5");
    const auto set =
        session.run_raw("SET @leasehold_lock = 'leasehold " + lower_case(to_hex(*digest)) + "'");
    if (!set) return fail(set.error().message);
    return {};
}

const SchemaStatements& schema_statements(Dialect dialect) {
    switch (dialect) {
        case Dialect::Postgres:
            return kPostgres;
        case Dialect::Sqlite:
            return kSqlite;
        case Dialect::MySql:
            break;
    }
    return kMySql;
}

std::string read_statements_done(std::string_view step) {
    return "SELECT statement FROM schema_statement WHERE step = '" + std::string(step) + "'";
}

std::string record_statement(std::string_view step, std::size_t number) {
    return "INSERT INTO schema_statement (step, statement) VALUES ('" + std::string(step) + "', " +
           std::to_string(number) + ")";
}

std::string set_oldest_compatible(int oldest_compatible) {
    return "UPDATE schema_version SET oldest_compatible = " + std::to_string(oldest_compatible);
}

std::string set_version(int version) {
    return "UPDATE schema_version SET version = " + std::to_string(version);
}

}  // namespace leasehold
