#include "server/health.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

constexpr DatabaseTime kNowHere{seconds(1'700'000'000).us};

/// What is said of a frontend "a" in this state that was seen so long ago; "" if it is healthy.
std::string verdict(FrontendState state, Duration age) {
    FrontendRow row;
    row.name = "a";
    row.state = state;
    row.seen_at = kNowHere - age;
    const auto judged = judge_health({kNowHere, {row}, {}}, "a");
    return judged ? "" : judged.error().message;
}

TEST(Health, IsARowThatServesAndWasSeenLately) {
    EXPECT_EQ(verdict(FrontendState::Serving, seconds(0)), "");
    EXPECT_EQ(verdict(FrontendState::Serving, kHealthSeen), "");
}

TEST(Health, ServingPartlyFailsUnlessASharedAddressWouldBeLost) {
    EXPECT_NE(verdict(FrontendState::ServingPartly, seconds(0)), "");
    Registered table{kNowHere, {{}, {}}, {}};
    table.rows[0].name = "a";
    for (FrontendRow& row : table.rows) {
        row.state = FrontendState::ServingPartly;
        row.seen_at = kNowHere;
    }
    EXPECT_TRUE(judge_health(table, "a", /*shares_address=*/true));
    table.rows[1].state = FrontendState::Serving;
    EXPECT_FALSE(judge_health(table, "a", /*shares_address=*/true));
}

TEST(Health, SaysWhyNot) {
    EXPECT_EQ(verdict(FrontendState::Serving, seconds(16)),
              "frontend \"a\" has not been seen for 16 s");
    EXPECT_EQ(verdict(FrontendState::Serving, Duration{} - seconds(3600)),
              "frontend \"a\" was last seen before the database's clock was set back");
    EXPECT_EQ(
        verdict(FrontendState::NotServing, seconds(1)),
        "frontend \"a\" runs, but does not serve: it has no session with its database, or does "
        "not answer its clients (its log and status-get say why)");
    EXPECT_EQ(verdict(FrontendState::Left, seconds(1)), "frontend \"a\" has ended");
    EXPECT_EQ(judge_health({}, "a").error().message,
              "no frontend \"a\" has registered in the last day");
}

}  // namespace
}  // namespace leasehold
