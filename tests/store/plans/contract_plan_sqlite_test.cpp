// Promise P7 on SQLite, which tells no rows that it read, but the steps that it took.

#include <sqlite3.h>

#include <array>
#include <cstdio>
#include <memory>

#include "store/lease_table/lease_statements.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

constexpr unsigned kRows = 20'000;

/// Four octets that count upwards, as SQL can write them.
std::string address_of(unsigned n) {
    std::array<char, 5> text{};
    (void)std::snprintf(text.data(), text.size(), "%04X", n);
    return to_hex(as_bytes(text.data()));
}

/// The text with its parameters written into it.
std::string filled(std::string text, const std::vector<std::string>& values) {
    for (std::size_t i = 0; i < values.size(); ++i) {
        const std::string name = "$" + std::to_string(i + 1);
        for (std::size_t at = text.find(name); at != text.npos; at = text.find(name))
            text.replace(at, name.size(), values[i]);
    }
    return text;
}

/// What a page costs that begins behind this row.
int steps_behind(sqlite3* database, unsigned row) {
    const std::string sql =
        filled(statements::kList.text(Dialect::Sqlite),
               {"4", "x''", "x'" + address_of(row) + "'", "x'ffffffffff'", "-1", "100"});
    const auto zero = [](sqlite3_context* call, int, sqlite3_value**) {
        sqlite3_result_int(call, 0);
    };
    sqlite3_create_function(database, "clock_correction", 0, SQLITE_UTF8 | SQLITE_DETERMINISTIC,
                            nullptr, zero, nullptr, nullptr);
    sqlite3_stmt* prepared = nullptr;
    EXPECT_EQ(sqlite3_prepare_v2(database, sql.c_str(), -1, &prepared, nullptr), SQLITE_OK)
        << sqlite3_errmsg(database);
    int rows = 0;
    while (sqlite3_step(prepared) == SQLITE_ROW) ++rows;
    EXPECT_EQ(rows, 100);
    const int steps = sqlite3_stmt_status(prepared, SQLITE_STMTSTATUS_VM_STEP, 0);
    sqlite3_finalize(prepared);
    return steps;
}

TEST(SqlitePlan, OfAListCostsAtTheEndOfTheTableWhatItCostsAtTheBeginning) {
    const auto bed = make_bed(BedKind::Sqlite);
    bed->sql(
        "WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < " +
        std::to_string(kRows) +
        ") INSERT INTO lease SELECT CAST(printf('%04X', i) AS blob), 4, 32, 1, 0, 0, NULL, x'', "
        "x'', 0, 3600, 0, 0, 0, '', 0, 0, x'', x'', '', i FROM n");
    const std::string file =
        std::get<std::string>(bed->sql("PRAGMA database_list").rows.at(0).at(2));
    sqlite3* opened = nullptr;
    ASSERT_EQ(sqlite3_open(file.c_str(), &opened), SQLITE_OK);
    const std::unique_ptr<sqlite3, int (*)(sqlite3*)> database(opened, sqlite3_close);
    EXPECT_LT(steps_behind(opened, kRows - 200), 2 * steps_behind(opened, 0));
}

}  // namespace
}  // namespace leasehold::test
