#include "tests/store/reused_schema.h"

#include <algorithm>

#include "admin/migrate/migrator.h"
#include "base/check.h"
#include "store/open/session_factory.h"

namespace leasehold::test {
namespace {

/// DDL inserts, deletes or rewrites a row of one of these catalogs. TRUNCATE rewrites those of
/// pg_class, so their xmin is left out.
constexpr const char* kPostgresCatalog =
    "WITH own AS (SELECT oid FROM pg_namespace WHERE nspname = 'leasehold'), "
    "relation AS (SELECT oid, relname FROM pg_class WHERE relnamespace IN (TABLE own)) "
    "SELECT coalesce(md5(string_agg(entry, ' ' ORDER BY entry)), '') FROM ("
    "SELECT oid::text || relname AS entry FROM relation "
    "UNION ALL SELECT a.xmin::text FROM pg_attribute a JOIN relation r ON attrelid = r.oid "
    "UNION ALL SELECT t.xmin::text FROM pg_trigger t JOIN relation r ON tgrelid = r.oid "
    "UNION ALL SELECT w.xmin::text FROM pg_rewrite w JOIN relation r ON ev_class = r.oid "
    "UNION ALL SELECT s.xmin::text FROM pg_statistic s JOIN relation r ON starelid = r.oid "
    "UNION ALL SELECT xmin::text FROM pg_constraint WHERE connamespace IN (TABLE own) "
    "UNION ALL SELECT xmin::text FROM pg_proc WHERE pronamespace IN (TABLE own)) entries";
/// The server counts the statements of each kind that it has run.
constexpr const char* kMariaDbDdlCounts =
    "SHOW GLOBAL STATUS WHERE Variable_name REGEXP "
    "'^Com_(alter|analyze|create|drop|optimize|rename)' AND Variable_name NOT LIKE '%user'";

/// All cells of the answer, as text.
std::vector<std::string> cells_of(Session& session, const std::string& sql) {
    const auto answer = session.run_raw(sql);
    check(answer.has_value(), answer ? "" : sql + ": " + answer.error().message);
    std::vector<std::string> cells;
    for (const Row& row : answer->rows) {
        for (const Cell& cell : row) {
            const auto* bytes = std::get_if<Bytes>(&cell);
            cells.push_back(bytes != nullptr ? to_string(*bytes) : std::get<std::string>(cell));
        }
    }
    return cells;
}

/// A session of the previous test may still hold locks for a moment after its client has gone.
std::unique_ptr<Session> session_that_waits_for_locks(const DatabaseConfig& database) {
    auto session = open_session(database);
    check(session.has_value(), session ? "" : session.error().message);
    cells_of(**session, database.type == DatabaseType::Postgres
                            ? "SET lock_timeout TO '60s'"
                            : "SET lock_wait_timeout = 60, innodb_lock_wait_timeout = 60, "
                              "foreign_key_checks = 0");
    return std::move(*session);
}

}  // namespace

void ReusedSchema::reset() {
    if (!fingerprint_.empty()) {
        const auto session = session_that_waits_for_locks(nodes_.front());
        if (fingerprint(*session) == fingerprint_) return restore_initial_rows(*session);
    }
    recreate();
    const auto session = session_that_waits_for_locks(nodes_.front());
    save_initial_rows(*session);
    if (is_postgres()) {
        for (const std::string& table : tables_)
            cells_of(*session, "ALTER TABLE " + table + " SET (autovacuum_enabled = off)");
    }
    fingerprint_ = fingerprint(*session);
}

void ReusedSchema::recreate() {
    fingerprint_.clear();
    DatabaseConfig server = nodes_.front();
    const std::string name = server.name;
    if (!is_postgres()) server.name.clear();
    const auto session = session_that_waits_for_locks(server);
    if (is_postgres()) {
        cells_of(*session, "DROP SCHEMA IF EXISTS leasehold, initial_rows CASCADE");
    } else {
        cells_of(*session, "DROP DATABASE IF EXISTS initial_rows");
        cells_of(*session, "DROP DATABASE IF EXISTS " + name);
        cells_of(*session, "CREATE DATABASE " + name);
    }
    const auto made = initialise_schema(nodes_.front(), [](const std::string&) {});
    check(made.has_value(), made ? "" : made.error().message);
    // A node refuses connections to a database that it has not heard of yet. A read waits for it.
    for (std::size_t i = 1; i < nodes_.size(); ++i) {
        DatabaseConfig node = nodes_[i];
        node.name.clear();
        cells_of(*session_that_waits_for_locks(node), "SELECT hostname FROM " + name + ".lease");
    }
}

/// Changes when a test changes the schema or gathers statistics.
std::string ReusedSchema::fingerprint(Session& first_node) const {
    if (is_postgres()) return cells_of(first_node, kPostgresCatalog).at(0);
    std::string counts;
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
        const auto other = i == 0 ? nullptr : session_that_waits_for_locks(nodes_[i]);
        // A read waits until the node has applied what the others ran.
        if (other) cells_of(*other, "SELECT 'synced' FROM schema_version");
        for (const std::string& cell : cells_of(other ? *other : first_node, kMariaDbDdlCounts))
            counts += cell;
    }
    return counts;
}

std::vector<std::string> ReusedSchema::tables_with_rows(Session& session) const {
    std::string sql;
    for (const std::string& table : tables_) {
        if (!sql.empty()) sql += " UNION ALL ";
        sql.append("(SELECT '").append(table).append("' FROM ").append(table).append(" LIMIT 1)");
    }
    return cells_of(session, sql);
}

void ReusedSchema::save_initial_rows(Session& session) {
    const std::string schema = is_postgres() ? "leasehold" : nodes_.front().name;
    tables_ = cells_of(session,
                       "SELECT CONCAT(table_name) FROM information_schema.tables WHERE "
                       "table_type = 'BASE TABLE' AND table_schema = '" +
                           schema + "'");
    seeded_ = tables_with_rows(session);
    cells_of(session, "CREATE SCHEMA initial_rows");
    for (const std::string& table : seeded_) {
        const std::string copy = "CREATE TABLE initial_rows." + table + " AS SELECT * FROM ";
        cells_of(session, copy + table);
    }
}

/// TRUNCATE leaves no dead rows, which would change plans and locks. `lease` may have some even
/// when it is empty.
void ReusedSchema::restore_initial_rows(Session& session) const {
    std::vector<std::string> used = tables_with_rows(session);
    if (std::ranges::count(used, "lease") == 0) used.emplace_back("lease");
    for (const std::string& table : used) {
        if (std::ranges::count(seeded_, table) == 0)
            cells_of(session, "TRUNCATE " + table + (is_postgres() ? " CASCADE" : ""));
    }
    check(session.begin().has_value(), "no transaction for the initial rows");
    for (const std::string& table : seeded_) {
        const std::string insert = "INSERT INTO " + table + " SELECT * FROM initial_rows.";
        cells_of(session, "DELETE FROM " + table);
        cells_of(session, insert + table);
    }
    check(session.commit().has_value(), "the initial rows were not committed");
}

}  // namespace leasehold::test
