#include "tests/store/plans/statement_cost.h"

#include <sqlite3.h>

#include <regex>

#include "tests/store/plans/plan_sample.h"
#include "tests/support/mariadb_install.h"

namespace leasehold::test {
namespace {

std::int64_t postgres_pages(Session& session, const Statement& statement,
                            const std::vector<Argument>& arguments) {
    const Answer plan =
        session
            .run_raw(postgres_explained(statement, arguments, false, "EXPLAIN (ANALYZE, BUFFERS) "))
            .value();
    const std::regex buffers("Buffers: shared(?: hit=([0-9]+))?(?: read=([0-9]+))?");
    for (const Row& row : plan.rows) {
        std::smatch found;
        if (!std::regex_search(std::get<std::string>(row.at(0)), found, buffers)) continue;
        return std::stoll("0" + found.str(1)) + std::stoll("0" + found.str(2));
    }
    return 0;
}

std::int64_t mariadb_rows(Session& session, const Statement& statement,
                          const std::vector<Argument>& arguments) {
    const auto read = [&] {
        const auto answer = session.run_raw("SELECT CAST(SUM(variable_value) AS SIGNED) FROM " +
                                            mariadb_table("SESSION_STATUS") +
                                            " WHERE variable_name LIKE 'Handler_read%'");
        return std::get<std::int64_t>(answer.value().rows.at(0).at(0));
    };
    // The question itself reads rows, too.
    const std::int64_t first = read(), second = read();
    EXPECT_TRUE(session.run(statement, arguments)) << statement.name;
    return read() - second - (second - first);
}

/// A new connection has no page in its cache.
std::int64_t sqlite_pages(Bed& bed, const Statement& statement,
                          const std::vector<Argument>& arguments) {
    const auto file = std::get<std::string>(bed.sql("PRAGMA database_list").rows.at(0).at(2));
    sqlite3* database = nullptr;
    EXPECT_EQ(sqlite3_open(file.c_str(), &database), SQLITE_OK);
    const auto zero = [](sqlite3_context* call, int, sqlite3_value**) {
        sqlite3_result_int64(call, 0);
    };
    sqlite3_create_function(database, "clock_correction", 0, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
                            nullptr, zero, nullptr, nullptr);
    const Expanded expanded = expand(statement.text(Dialect::Sqlite), arguments);
    std::string sql = "BEGIN; ";
    auto place = expanded.places.begin();
    for (const char c : expanded.sql) {
        if (c != '?') {
            sql += c;
            continue;
        }
        const Scalar& value = arguments[place->argument].values[place->element];
        ++place;
        if (const auto* number = std::get_if<std::int64_t>(&value)) {
            sql += std::to_string(*number);
        } else {
            const auto* bytes = std::get_if<ByteView>(&value);
            sql += bytes != nullptr ? "x'" + to_hex(*bytes) + "'" : "''";
        }
    }
    EXPECT_EQ(sqlite3_exec(database, sql.c_str(), nullptr, nullptr, nullptr), SQLITE_OK) << sql;
    int pages = 0, highest = 0;
    sqlite3_db_status(database, SQLITE_DBSTATUS_CACHE_MISS, &pages, &highest, 0);
    sqlite3_close(database);
    return pages;
}

}  // namespace

std::int64_t statement_cost(Bed& bed, BedKind kind, const Statement& statement,
                            const std::vector<Argument>& arguments) {
    if (kind == BedKind::Sqlite) return sqlite_pages(bed, statement, arguments);
    const auto session = bed.session();
    EXPECT_TRUE(session->begin());
    const std::int64_t cost = kind == BedKind::Postgres
                                  ? postgres_pages(*session, statement, arguments)
                                  : mariadb_rows(*session, statement, arguments);
    session->rollback();
    return cost;
}

}  // namespace leasehold::test
