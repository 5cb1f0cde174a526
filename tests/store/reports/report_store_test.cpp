// The samples, the cluster's log, the history and the scan, on every SQL database.
#include "store/reports/report_store.h"

#include "domain/v4/stashed_information.h"
#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

class ReportContract : public Contract {
  protected:
    ReportStore& reports() { return *store_.all.reports; }

    std::vector<std::string> texts(const LineQuery& query) {
        const std::vector<SharedLine> lines = reports().lines(query).value();
        std::vector<std::string> all;
        all.reserve(lines.size());
        for (const SharedLine& line : lines) all.push_back(line.text);
        return all;
    }
    std::vector<Ip> scanned(const LeaseScan& scan) {
        const std::vector<Lease> rows = reports().scan(scan).value();
        std::vector<Ip> all;
        all.reserve(rows.size());
        for (const Lease& row : rows) all.push_back(row.address);
        std::ranges::sort(all);
        return all;
    }
};

using Texts = std::vector<std::string>;

TEST_P(ReportContract, KeepsTheFirstSampleOfAPeriodAndThinsOldOnes) {
    const Duration hour = seconds(3600), day = seconds(86'400);
    const DatabaseTime full_hour{reports().now().value().us / hour.us * hour.us};
    const auto sample = [&](Duration age, std::int64_t used) {
        return PoolSample{LeaseKind::Pd, 0xfffffffe, full_hour - age, used, INT64_MAX};
    };
    const std::vector kept{sample(day + day, 2), sample(kPoolSamplePeriod, 3)};
    ASSERT_TRUE(reports().add_samples(kept));
    ASSERT_TRUE(reports().add_samples(std::vector{sample(kHourlySampleKept + hour, 1),
                                                  sample(day + day - kPoolSamplePeriod, 1),
                                                  sample(kPoolSamplePeriod, 99)}));
    EXPECT_EQ(reports().forget_samples(), true);
    EXPECT_EQ(reports().forget_samples(), true);
    EXPECT_EQ(reports().forget_samples(), false);
    EXPECT_EQ(reports().samples(LeaseKind::Pd, std::vector{7U, 0xfffffffeU}), kept);
    EXPECT_TRUE(reports().samples(LeaseKind::Na, std::vector{0xfffffffeU}).value().empty());
}

TEST_P(ReportContract, FindsLinesByTopicClientNameAndTime) {
    const DatabaseTime now = reports().now().value();
    const std::vector<SharedLine> lines{
        {LineTopic::Refusal, now - seconds(9), 1, LogSeverity::Warn, "ä", "ID", "duid=01", "a_b",
         "שלום ' 😀"},
        {LineTopic::Refusal, now, 2, LogSeverity::Warn, "b", "ID", "duid=02", "axb", "second"},
        {LineTopic::Refusal, now, 3, LogSeverity::Warn, "b", "ID", "duid=03", "", "third"},
        {LineTopic::Trace, now, 4, LogSeverity::Debug, "b", "ID", "duid=01", "", "traced"}};
    ASSERT_TRUE(reports().add_lines(lines));
    ASSERT_TRUE(reports().add_lines(lines));
    EXPECT_EQ(reports().lines({LineTopic::Refusal, {"duid=01", "duid=09"}}), std::vector{lines[0]});
    EXPECT_EQ(texts({LineTopic::Refusal, {}, "a_"}), Texts{lines[0].text});
    EXPECT_EQ(texts({LineTopic::Refusal, {}, "", now}), (Texts{"third", "second"}));
    EXPECT_EQ(texts({.topic = LineTopic::Refusal, .limit = 1}), Texts{"third"});
    EXPECT_EQ(texts({LineTopic::Event}), Texts{});
}

TEST_P(ReportContract, ForgetsLinesByAgeAndByCount) {
    const DatabaseTime now = reports().now().value();
    for (const std::uint64_t hours : {1U, 2U, 3U, 4U}) {
        const DatabaseTime at = now - seconds(3600 * static_cast<std::int64_t>(hours));
        ASSERT_TRUE(reports().add_lines(
            std::vector<SharedLine>{{.at = at, .number = hours, .text = std::to_string(hours)},
                                    {.topic = LineTopic::Trace, .at = at, .number = hours}}));
    }
    ASSERT_TRUE(reports().forget_lines(LineTopic::Event, seconds(12'000), 100));
    EXPECT_EQ(texts({}), (Texts{"1", "2", "3"}));
    ASSERT_TRUE(reports().forget_lines(LineTopic::Event, seconds(86'400), 2));
    EXPECT_EQ(texts({}), (Texts{"1", "2"}));
    EXPECT_EQ(texts({LineTopic::Trace}).size(), 4U);
}

TEST_P(ReportContract, ReadsTheHistoryOfAClientOrAnAddress) {
    StoreOptions options = patient_options();
    options.recorded_as = "here";
    store_ = bed_->store(options);
    const Lease first = taken(1, address(1));
    taken(2, address(2));
    const auto of_client =
        reports().history({.hwaddr = first.hwaddr, .address = address(1)}).value();
    ASSERT_EQ(of_client.size(), 1U);
    EXPECT_EQ(of_client[0].address, address(1).text());
    EXPECT_EQ(of_client[0].hwaddr, to_hex(first.hwaddr, ':'));
    EXPECT_EQ(of_client[0].frontend, "here");
    EXPECT_EQ(of_client[0].event, 1);
    EXPECT_GE(of_client[0].at, first.changed_at - seconds(1));
    EXPECT_LE(of_client[0].at, reports().now().value());
    EXPECT_EQ(reports().history({.hwaddr = first.hwaddr, .address = address(2)}).value().size(),
              2U);
    EXPECT_TRUE(reports().history({}).value().empty());
}

TEST_P(ReportContract, ScansForTheBeginningOfANameAndForRelayIds) {
    const auto add = [&](unsigned n, const std::string& name, const std::string& context) {
        Lease lease = wish(n, address(n));
        lease.hostname = name;
        lease.user_context = context;
        if (n == 4) lease.remote_id = {0xab};
        taken(lease);
    };
    add(1, "50%_off", user_context_with(Bytes{1, 1, 0xab}));
    add(2, "50xyoff", R"({"ISC": {"relay-agent-info": {"sub-options": "0x0101AB"}}})");
    add(3, "a50", user_context_with(Bytes{1, 2, 0xab, 0xcd}));
    add(4, "", "");
    EXPECT_EQ(scanned({"50"}), (std::vector{address(1), address(2)}));
    EXPECT_EQ(scanned({"50%_"}), std::vector{address(1)});
    EXPECT_EQ(scanned({"", {}, {0xab}}), (std::vector{address(1), address(2), address(4)}));
    EXPECT_EQ(scanned({"", {0xab, 0xcd}}), std::vector{address(3)});
    EXPECT_EQ(scanned({"50", {}, {}, 1}).size(), 1U);
    EXPECT_TRUE(scanned({}).empty());
}

INSTANTIATE_TEST_SUITE_P(, ReportContract,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

}  // namespace
}  // namespace leasehold::test
