#include "server/cluster/own_health.h"

#include <gtest/gtest.h>

#include "tests/server/log_file.h"

namespace leasehold {
namespace {

class OwnHealthTest : public testing::Test {
  protected:
    /// Moves the clock by `gap`, and returns the texts of the troubles that OwnHealth then adds.
    std::vector<std::string> look_after(Duration gap, Duration longest_wait = {},
                                        FrontendStatus status = {}) {
        now_ = now_ + gap;
        health_.look(status, longest_wait, now_);
        std::vector<std::string> texts;
        texts.reserve(status.troubles.size());
        for (const Trouble& trouble : status.troubles) texts.push_back(trouble.text);
        return texts;
    }

    void drop_message(Family family) { counters_.add(counter_of(family, Counter::QueueFull)); }

  private:
    Log log_ = silent_log();
    Counters counters_{{Family::V4, Family::V6}};
    HealthGossip gossip_{log_};
    OwnHealth health_{gossip_, counters_, log_};
    MonotonicTime now_;
};

TEST_F(OwnHealthTest, ReportsDropsOfEachFamilyAlthoughTheMainThreadStalls) {
    for (const auto& [family, name] : {std::pair(Family::V4, "DHCPv4"), {Family::V6, "DHCPv6"}}) {
        for (int stall = 0; stall < 2; ++stall) {
            drop_message(family);
            EXPECT_TRUE(look_after(seconds(4)).empty());
        }
        drop_message(family);
        const std::vector<std::string> texts = look_after(seconds(4));
        ASSERT_EQ(texts.size(), 1U);
        EXPECT_NE(texts[0].find(name), std::string::npos) << texts[0];
        for (int pause = 1; pause <= 4; ++pause) {
            EXPECT_EQ(look_after(seconds(1)).empty(), pause == 4);
        }
    }
}

TEST_F(OwnHealthTest, ReportsOnlyWaitsOfOverTwoSeconds) {
    for (int at = 0; at < 10; ++at) EXPECT_TRUE(look_after(seconds(1), seconds(2)).empty());
    for (int at = 0; at < 10; ++at) EXPECT_EQ(look_after(seconds(1), seconds(3)).empty(), at < 5);
}

TEST_F(OwnHealthTest, WithholdsDropsAndDelaysThatAnotherTroubleExplains) {
    FrontendStatus down, repairing;
    down.has_database = false;
    repairing.failover.last.emplace().is_repairing = true;
    const auto count_troubles = [&](const FrontendStatus& status) {
        drop_message(Family::V4);
        return look_after(seconds(1), seconds(3), status).size();
    };
    for (const FrontendStatus& explained : {down, repairing}) {
        for (int at = 0; at < 10; ++at) EXPECT_EQ(count_troubles(explained), 0U);
        for (int at = 0; at < 10; ++at) EXPECT_EQ(count_troubles({}), at < 5 ? 0U : 2U);
        // A brief cause hides the troubles, but does not restart their 5 s.
        EXPECT_EQ(count_troubles(explained), 0U);
        EXPECT_EQ(count_troubles({}), 2U);
    }
}

}  // namespace
}  // namespace leasehold
