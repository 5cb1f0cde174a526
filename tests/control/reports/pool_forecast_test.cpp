#include "control/reports/pool_forecast.h"

#include <gtest/gtest.h>

#include <functional>
#include <vector>

namespace leasehold {
namespace {

constexpr std::int64_t kHour = 3600;
constexpr DatabaseTime kForecastTime = DatabaseTime{} + seconds(1000 * kHour);

/// Hourly samples up to now. `used` gets each one's age in hours.
std::vector<PoolSample> hourly(std::int64_t hours,
                               const std::function<std::int64_t(std::int64_t)>& used) {
    std::vector<PoolSample> samples;
    for (std::int64_t age = hours; age >= 0; --age) {
        samples.push_back({.at = kForecastTime - seconds(age * kHour), .used = used(age)});
    }
    return samples;
}

/// A day that has risen by 10 an hour for 8 hours.
std::int64_t working_day(std::int64_t age) { return 10 * std::max<std::int64_t>(8 - age % 24, 0); }

TEST(PoolForecast, ContinuesASteadyRise) {
    const auto full =
        forecast(hourly(5, [](auto age) { return 60 - 10 * age; }), 100, kForecastTime);
    ASSERT_TRUE(full);
    EXPECT_EQ(full->basis, PoolForecast::Basis::Hours);
    EXPECT_NEAR(static_cast<double>(full->full_in.us), 4e6 * kHour, 1e6);
}

TEST(PoolForecast, IgnoresTheRiseOfEveryMorning) {
    EXPECT_FALSE(forecast(hourly(168, working_day), 100, kForecastTime));
}

TEST(PoolForecast, FollowsTheDailyPeaks) {
    // It is night now, and each day's peak is 5 above the one before.
    const auto used = [](std::int64_t age) { return age % 24 == 12 ? 80 - 5 * (age / 24) : 10; };
    const auto full = forecast(hourly(168, used), 100, kForecastTime);
    ASSERT_TRUE(full);
    EXPECT_EQ(full->basis, PoolForecast::Basis::Days);
    EXPECT_NEAR(static_cast<double>(full->full_in.us), 4 * 24e6 * kHour, 1e6);
}

TEST(PoolForecast, SaysNothingWithoutGoodReason) {
    const auto rising = [](std::int64_t age) { return 60 - 10 * age; };
    EXPECT_FALSE(forecast({}, 100, kForecastTime));
    EXPECT_FALSE(forecast(hourly(1, rising), 100, kForecastTime)) << "too few samples";
    EXPECT_FALSE(forecast(hourly(5, rising), 100, kForecastTime + seconds(4 * kHour))) << "too old";
    EXPECT_FALSE(forecast(hourly(5, rising), INT64_MAX, kForecastTime)) << "a huge pool";
    EXPECT_FALSE(forecast(hourly(100, [](auto age) { return age; }), 200, kForecastTime));
}

}  // namespace
}  // namespace leasehold
