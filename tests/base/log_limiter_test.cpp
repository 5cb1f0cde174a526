#include "base/log_limiter.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

TEST(LogLimiter, IsSaidAtOnceAndThenOnceAMinuteWithACount) {
    LogLimiter line;
    const MonotonicTime start{seconds(1000).us};
    EXPECT_EQ(line.happened(start), 1U);
    EXPECT_EQ(line.happened(start), std::nullopt);
    EXPECT_EQ(line.happened(start + seconds(59)), std::nullopt);
    EXPECT_EQ(line.happened(start + seconds(60)), 3U);
    EXPECT_EQ(line.happened(start + seconds(61)), std::nullopt);
}

TEST(LogLimiter, AllowsSeveralLinesInAPeriodAndReportsTheRestAfterIt) {
    LogLimiter limiter(2, seconds(10));
    const MonotonicTime start;
    EXPECT_EQ(limiter.happened(start), 1U);
    EXPECT_EQ(limiter.happened(start + seconds(8)), 1U);
    EXPECT_EQ(limiter.happened(start + seconds(9)), std::nullopt);
    EXPECT_EQ(limiter.take_omitted(start + seconds(9)), 0U);
    EXPECT_EQ(limiter.take_omitted(start + seconds(10)), 1U);
    EXPECT_EQ(limiter.happened(start + seconds(10)), 1U);
}

}  // namespace
}  // namespace leasehold
