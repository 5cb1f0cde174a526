// A page of reservations costs the same wherever it begins, and whatever other subnets have: with
// statistics and without, in both families.

#include <sqlite3.h>

#include "store/cells.h"
#include "store/hosts/host_statements.h"
#include "tests/store/plans/plan_sample.h"
#include "tests/support/mariadb_install.h"

namespace leasehold::test {
namespace {

constexpr std::int64_t kPage = 10;

class HostPlan : public Contract {
  protected:
    /// 10,000 clients, 00:00 to 99:99. Subnet 2 has the last hundred, subnet 1 the others. Each has
    /// two rows of IPv6.
    void SetUp() override {
        Contract::SetUp();
        std::string digits = "(SELECT '0' AS d";
        for (int digit = 1; digit < 10; ++digit) {
            digits += " UNION ALL SELECT '" + std::to_string(digit) + "'";
        }
        digits += ")";
        const std::string identifier = GetParam() == BedKind::MariaDb
                                           ? "CONCAT(a.d, b.d, ':', c.d, e.d)"
                                           : "a.d || b.d || ':' || c.d || e.d";
        bed_->sql(
            "INSERT INTO reservation (subnet_id, identifier_type, identifier) SELECT CASE WHEN "
            "a.d = '9' AND b.d = '9' THEN 2 ELSE 1 END, 'duid', " +
            identifier + " FROM " + digits + " a, " + digits + " b, " + digits + " c, " + digits +
            " e");
        bed_->sql(
            "INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number) SELECT "
            "subnet_id, identifier_type, identifier, n FROM reservation, (SELECT 1 AS n UNION ALL "
            "SELECT 2) two");
    }

    /// The most rows that a step of the plan has handled.
    std::int64_t postgres_rows(const Statement& statement, const std::vector<Argument>& arguments) {
        const std::string explain = "EXPLAIN (ANALYZE, COSTS OFF) ";
        std::int64_t most = 0;
        for (const Row& row :
             bed_->sql(postgres_explained(statement, arguments, false, explain)).rows) {
            const auto& line = std::get<std::string>(row.at(0));
            for (const std::string word : {" rows=", " Filter: "}) {
                const std::size_t at = line.find(word);
                if (at == line.npos) continue;
                most = std::max<std::int64_t>(
                    most, std::strtoll(line.c_str() + at + word.size(), nullptr, 10));
            }
        }
        return most;
    }

    std::int64_t mariadb_rows(const Statement& statement, const std::vector<Argument>& arguments) {
        const auto session = bed_->session();
        const auto read = [&] {
            return number_of(session
                                 ->run_raw("SELECT CAST(SUM(variable_value) AS SIGNED) FROM " +
                                           mariadb_table("SESSION_STATUS") +
                                           " WHERE variable_name LIKE 'Handler_read%' OR "
                                           "variable_name = 'Handler_icp_attempts'")
                                 ->rows.at(0)
                                 .at(0));
        };
        // MySQL counts what the question itself reads.
        const std::int64_t first = read(), second = read();
        EXPECT_TRUE(session->run(statement, arguments));
        return read() - second - (second - first);
    }

    /// SQLite counts steps, of which a row takes five at least.
    std::int64_t sqlite_rows(const Statement& statement, const std::vector<Argument>& arguments) {
        const auto file = std::get<std::string>(bed_->sql("PRAGMA database_list").rows.at(0).at(2));
        sqlite3* opened = nullptr;
        EXPECT_EQ(sqlite3_open(file.c_str(), &opened), SQLITE_OK);
        const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
        const Expanded text = expand(statement.text(Dialect::Sqlite), arguments);
        sqlite3_stmt* prepared = nullptr;
        EXPECT_EQ(sqlite3_prepare_v2(opened, text.sql.c_str(), -1, &prepared, nullptr), SQLITE_OK);
        int place = 0;
        for (const auto& [argument, element] : text.places) {
            const Scalar& value = arguments[argument].values[element];
            if (const auto* word = std::get_if<std::string_view>(&value)) {
                sqlite3_bind_text(prepared, ++place, word->data(), static_cast<int>(word->size()),
                                  nullptr);
            } else {
                sqlite3_bind_int64(prepared, ++place, std::get<std::int64_t>(value));
            }
        }
        while (sqlite3_step(prepared) == SQLITE_ROW) continue;
        const int steps = sqlite3_stmt_status(prepared, SQLITE_STMTSTATUS_VM_STEP, 0);
        sqlite3_finalize(prepared);
        return steps / 5;
    }

    void expect_cheap(const Statement& statement, std::int64_t subnet, std::string_view after) {
        const auto word = [](std::string_view text) { return Argument::scalar(text); };
        const std::vector<Argument> arguments = {
            Argument::scalar(subnet),         word(""),    Argument::scalar(kPage),
            Argument::scalar(subnet),         word(after), word("duid"),
            Argument::scalar(std::int64_t{0})};
        const auto page = bed_->session()->run(statement, arguments);
        ASSERT_TRUE(page) << statement.name << ": " << page.error().message;
        EXPECT_GE(std::ssize(page->rows), kPage) << statement.name;
        const std::int64_t rows =
            GetParam() == BedKind::Postgres ? postgres_rows(statement, arguments)
            : GetParam() == BedKind::Sqlite ? sqlite_rows(statement, arguments)
                                            : mariadb_rows(statement, arguments);
        EXPECT_GT(rows, 0);
        EXPECT_LT(rows, 1000) << statement.name << ", subnet " << subnet << ", after " << after;
    }
};

TEST_P(HostPlan, APageReadsLittleMoreThanItsRows) {
    for (const bool analysed : {false, true}) {
        SCOPED_TRACE(analysed ? "analysed" : "fresh");
        for (const std::string table : {"reservation", "reservation_ipv6"}) {
            const bool mariadb = GetParam() == BedKind::MariaDb;
            if (analysed) bed_->sql((mariadb ? "ANALYZE TABLE " : "ANALYZE ") + table);
        }
        for (const std::string_view after : {"", "50:00"}) {
            expect_cheap(statements::kHostList, -1, after);
            expect_cheap(statements::kHostList6, -1, after);
            for (const std::int64_t subnet : {1, 2}) {
                expect_cheap(statements::kHostsOfSubnet, subnet, after);
                expect_cheap(statements::kHostsOfSubnet6, subnet, after);
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(, HostPlan,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
