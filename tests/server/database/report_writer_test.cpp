#include "server/database/report_writer.h"

#include <gtest/gtest.h>

#include <optional>

#include "server/observer/journal.h"
#include "tests/server/lab.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

/// Keeps the lines that it gets, unless it has an error to return.
class LineStore final : public ReportStore {
  public:
    std::optional<Error> error;
    std::vector<SharedLine> written;

    Result<void> add_lines(std::span<const SharedLine> lines) override {
        if (error) return std::unexpected(*error);
        written.insert(written.end(), lines.begin(), lines.end());
        return {};
    }
    Result<DatabaseTime> now() override { return DatabaseTime{}; }
    Result<void> add_samples(std::span<const PoolSample>) override { return {}; }
    Result<std::vector<PoolSample>> samples(LeaseKind, std::span<const std::uint32_t>) override {
        return {};
    }
    Result<bool> forget_samples() override { return false; }
    Result<std::set<std::uint32_t>> used_subnet_ids(Family) override { return {}; }
    Result<std::vector<SharedLine>> lines(const LineQuery&) override { return {}; }
    Result<void> forget_lines(LineTopic, Duration, std::size_t) override { return {}; }
    Result<std::vector<RecordedChange>> history(const HistoryQuery&) override { return {}; }
    Result<std::vector<Lease>> scan(const LeaseScan&) override { return {}; }
};

class ReportWriterTest : public testing::Test {
  protected:
    ReportWriterTest() { log_.log().journal().add({.text = "reloaded"}, {}); }

    void tick_after(Duration time) {
        now_ = now_ + time;
        writer_.tick(store_, {{lab_.config, lab_.view, lab_.cluster}}, {}, now_);
    }

    Lab lab_;
    LogFile log_;
    LineStore store_;
    ReportWriter writer_{log_.log()};
    MonotonicTime now_;
};

TEST_F(ReportWriterTest, WarnsOnceOfAnErrorAndKeepsTheLinesForALaterTry) {
    store_.error = Error{"permission denied"};
    tick_after(seconds(1));
    const std::string warning = log_.text();
    EXPECT_NE(warning.find("LEASEHOLD_REPORTS_NOT_WRITTEN permission denied"), std::string::npos)
        << warning;
    tick_after(seconds(10));
    EXPECT_EQ(log_.text(), warning);

    store_.error.reset();
    tick_after(seconds(1));
    EXPECT_TRUE(store_.written.empty());
    tick_after(seconds(9));
    ASSERT_FALSE(store_.written.empty());
    EXPECT_EQ(store_.written.front().text, "reloaded");
}

TEST_F(ReportWriterTest, NeitherWarnsNorPausesForTheRepairOfAFailover) {
    store_.error = Error{"the frontends repair a failover", Error::Kind::Barred};
    tick_after(seconds(1));
    EXPECT_EQ(log_.text(), "");
    store_.error.reset();
    tick_after(milliseconds(1));
    EXPECT_EQ(store_.written.size(), 1U);
}

}  // namespace
}  // namespace leasehold
