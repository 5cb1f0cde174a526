#include "domain/limits/limits.h"

#include <gtest/gtest.h>

#include <deque>

#include "domain/limits/rate_limiter.h"

namespace leasehold {
namespace {

bool admits_one(RateLimiter& limiter, const Rate& rate, Duration at, std::uint64_t key = 1,
                bool is_spawned = true) {
    const AppliedRate applied{key, &rate, 0, "", is_spawned};
    return limiter.admit({&applied, 1}, MonotonicTime{} + at) == nullptr;
}

TEST(Rate, HasKeasSyntaxAndUnits) {
    EXPECT_EQ(parse_rate("1 packet per month").value().period, seconds(30 * 86'400));
    EXPECT_EQ(parse_rate("4294967295 packets per year").value().packets, 4294967295U);
    for (const char* wrong : {"", "5", "-1 packets per day", "4294967296 packets per day",
                              "5 packets per", "5 packets per days", "5x packets per day"}) {
        EXPECT_EQ(parse_rate(wrong), std::nullopt) << wrong;
    }
}

TEST(RateLimiter, SlidesItsWindowAndCountsNoDroppedMessage) {
    RateLimiter limiter;
    const Rate rate = parse_rate("2 packets per minute").value();
    EXPECT_TRUE(admits_one(limiter, rate, seconds(0)));
    EXPECT_TRUE(admits_one(limiter, rate, seconds(1)));
    EXPECT_FALSE(admits_one(limiter, rate, seconds(59)));
    EXPECT_TRUE(admits_one(limiter, rate, seconds(60)));
    EXPECT_FALSE(admits_one(limiter, rate, seconds(60)));
    EXPECT_FALSE(admits_one(limiter, parse_rate("0 packets per second").value(), seconds(0), 2));
}

TEST(RateLimiter, NeverExceedsAHighRateAndNearlyReachesIt) {
    RateLimiter limiter;
    const Rate rate = parse_rate("100 packets per second").value();
    std::deque<std::int64_t> recent;
    unsigned admitted = 0;
    for (std::int64_t ms = 0; ms < 20'000; ms += 3) {
        if (!admits_one(limiter, rate, milliseconds(ms))) continue;
        ++admitted;
        recent.push_back(ms);
        while (recent.front() <= ms - 1000) recent.pop_front();
        ASSERT_LE(recent.size(), 100U);
    }
    EXPECT_GE(admitted, 2000U * RateLimiter::kSlices / (RateLimiter::kSlices + 1));
}

TEST(RateLimiter, CountsTowardAllRatesOrNone) {
    RateLimiter limiter;
    const Rate one = parse_rate("1 packet per hour").value();
    ASSERT_TRUE(admits_one(limiter, one, {}, 2));
    const std::vector<AppliedRate> both = {{1, &one, 0, "", true}, {2, &one, 0, "", true}};
    EXPECT_EQ(limiter.admit(both, {}), &both[1]);
    EXPECT_TRUE(admits_one(limiter, one, {}, 1));
}

TEST(RateLimiter, ForgetsOnlySilentSpawnedClasses) {
    RateLimiter limiter(10);
    const Rate rate = parse_rate("1 packet per hour").value();
    ASSERT_TRUE(admits_one(limiter, rate, {}, 1, /*is_spawned=*/false));
    ASSERT_TRUE(admits_one(limiter, rate, {}, 2));
    for (std::uint64_t key = 100; key < 1000; ++key) {
        ASSERT_TRUE(admits_one(limiter, rate, {}, key));
        ASSERT_FALSE(admits_one(limiter, rate, {}, 2));
    }
    EXPECT_EQ(limiter.tracked(), 11U);
    EXPECT_FALSE(admits_one(limiter, rate, {}, 1, /*is_spawned=*/false));
}

TEST(LimitHash, IsWhatDatabasesHaveStored) {
    EXPECT_EQ(limit_hash(LeaseKind::V4, 0, "SPAWN_line_a"), 0x6a3c7632f079efd4U);
}

TEST(LimitEvent, EscapesWhatClientsPutIntoAClassName) {
    EXPECT_EQ(limit_event({1, 2, 0, "SPAWN_line_\n'\xff"}, LeaseKind::Pd).detail,
              R"(the class 'SPAWN_line_\x0a\x27\xff' has reached its prefix-limit)");
}

}  // namespace
}  // namespace leasehold
