// Promise P7 for the DNS statements: among 50,000 records of one name, each statement reads only
// the rows that it needs, with and without statistics.

#include <sqlite3.h>

#include <regex>

#include "store/dns_store.h"
#include "store/statements/statements_dns.h"
#include "tests/store/plan_sample.h"
#include "tests/support/mariadb_install.h"

namespace leasehold::test {
namespace {

constexpr unsigned kNamesakes = 50'000;
/// Rows on MariaDB, pages on PostgreSQL and SQLite. A scan of the table takes over 500 pages.
constexpr std::int64_t kCostMax = 100;

class DnsPlan : public Contract {
  protected:
    std::int64_t cost_of(const Statement& statement, const std::vector<Argument>& arguments) {
        if (GetParam() == BedKind::Sqlite) return sqlite_pages(statement, arguments);
        const auto session = bed_->session();
        EXPECT_TRUE(session->begin());
        const std::int64_t cost = GetParam() == BedKind::Postgres
                                      ? postgres_pages(*session, statement, arguments)
                                      : mariadb_rows(*session, statement, arguments);
        session->rollback();
        return cost;
    }

  private:
    static std::int64_t postgres_pages(Session& session, const Statement& statement,
                                       const std::vector<Argument>& arguments) {
        const Answer plan = session
                                .run_raw(postgres_explained(statement, arguments, false,
                                                            "EXPLAIN (ANALYZE, BUFFERS) "))
                                .value();
        const std::regex buffers("Buffers: shared(?: hit=([0-9]+))?(?: read=([0-9]+))?");
        for (const Row& row : plan.rows) {
            std::smatch found;
            if (!std::regex_search(std::get<std::string>(row.at(0)), found, buffers)) continue;
            return std::stoll("0" + found.str(1)) + std::stoll("0" + found.str(2));
        }
        return 0;
    }

    static std::int64_t mariadb_rows(Session& session, const Statement& statement,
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
    std::int64_t sqlite_pages(const Statement& statement, const std::vector<Argument>& arguments) {
        const auto file = std::get<std::string>(bed_->sql("PRAGMA database_list").rows.at(0).at(2));
        sqlite3* database = nullptr;
        EXPECT_EQ(sqlite3_open(file.c_str(), &database), SQLITE_OK);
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
};

TEST_P(DnsPlan, NoStatementReadsMoreThanItsRows) {
    const DutyClaim claim{"dns4", "east", 1};
    DnsChanges changes;
    for (unsigned n = 0; n < kNamesakes; ++n) {
        changes.put.push_back(
            {.id = {address(n), 7},
             .name = "printer",
             .dhcid = Bytes(35, 1),
             .forward = n % 20'000 == 19'999 ? DnsState::Adding : DnsState::Superseded,
             .since = {n * 37 % kNamesakes}});
    }
    ASSERT_TRUE(store_->dns()->take_duty(claim, seconds(600)));
    ASSERT_EQ(store_->dns()->write(claim, changes).value(), true);

    const auto one = [](Scalar value) { return Argument::scalar(value); };
    const auto list = [](Scalar value) { return Argument::list({value}); };
    const Ip middle = address(kNamesakes / 2);
    const Argument name = list(as_bytes("printer")), start = one(ByteView());
    const std::pair<const Statement*, std::vector<Argument>> calls[] = {
        {&statements::kDnsAt, {list(4), list(middle.bytes())}},
        {&statements::kDnsNamed, {name, one(17)}},
        {&statements::kDnsNewest, {name, list(4), list(5), one(16)}},
        {&statements::kDnsNewest, {name, list(4), list(2), one(16)}},
        {&statements::kDnsList, {one(4), one(middle.bytes()), one(7), one(20)}},
        {&statements::kDnsList, {one(6), start, one(0), one(20)}},
        {&statements::kDnsPending, {one(4), start, one(0), one(20)}},
        {&statements::kDnsBacklog, {one(4), one(std::string_view("dns4"))}},
        {&statements::kDnsErase, {list(4), list(middle.bytes()), list(7)}}};
    for (const char* statistics : {"without statistics", "with statistics"}) {
        for (const auto& [statement, arguments] : calls) {
            EXPECT_LE(cost_of(*statement, arguments), kCostMax)
                << statement->name << " " << statistics;
        }
        bed_->sql(GetParam() == BedKind::MariaDb ? "ANALYZE TABLE dns_record"
                                                 : "ANALYZE dns_record");
    }
    // The measure would notice a scan.
    EXPECT_GT(cost_of(statements::kDnsList, {one(4), start, one(0), one(std::int64_t{kNamesakes})}),
              5 * kCostMax);
}

INSTANTIATE_TEST_SUITE_P(, DnsPlan,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
