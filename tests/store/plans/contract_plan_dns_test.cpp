// Promise P7 for the DNS statements: among 50,000 records of one name, each statement reads only
// the rows that it needs, with and without statistics.

#include "store/dns/dns_statements.h"
#include "store/dns/dns_store.h"
#include "tests/store/contract.h"
#include "tests/store/plans/statement_cost.h"

namespace leasehold::test {
namespace {

constexpr unsigned kNamesakes = 50'000;
/// Rows on MariaDB, pages on PostgreSQL and SQLite. A scan of the table takes over 500 pages.
constexpr std::int64_t kCostMax = 100;

class DnsPlan : public Contract {
  protected:
    std::int64_t cost_of(const Statement& statement, const std::vector<Argument>& arguments) {
        return statement_cost(*bed_, GetParam(), statement, arguments);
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
    ASSERT_TRUE(store_.all.duties->take_duty(claim, seconds(600)));
    ASSERT_EQ(store_.all.dns->write(claim, changes).value(), true);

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
