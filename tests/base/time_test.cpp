#include "base/time.h"

#include <gtest/gtest.h>

#include <type_traits>

namespace leasehold {
namespace {

TEST(Time, AddingSaturatesAtTheEndOfTime) {
    EXPECT_EQ(DatabaseTime{5} + Duration{7}, DatabaseTime{12});
    EXPECT_EQ(DatabaseTime::never() + seconds(1), DatabaseTime::never());
    EXPECT_EQ(DatabaseTime{DatabaseTime::never().us - 1} + seconds(1), DatabaseTime::never());
    EXPECT_EQ((DatabaseTime{12} - DatabaseTime{5}).us, 7);
}

/// Can one be compared with the other, or the time between them be told?
template <class One, class Other>
constexpr bool kMix = requires(One one, Other other) { one < other; } ||
                      requires(One one, Other other) { one == other; } ||
                      requires(One one, Other other) { one - other; } ||
                      std::is_convertible_v<One, Other> || std::is_convertible_v<Other, One>;

// Promise P5: no host's clock gets into a lease.
TEST(Time, OfDifferentClocksDoesNotMix) {
    EXPECT_TRUE((kMix<DatabaseTime, DatabaseTime>));
    EXPECT_FALSE((kMix<DatabaseTime, MonotonicTime>));
    EXPECT_FALSE((kMix<DatabaseTime, WallTime>));
    EXPECT_FALSE((kMix<MonotonicTime, WallTime>));
}

// RFC 2131 §3.3
TEST(Time, AnInfiniteLifetimeNeverEnds) {
    EXPECT_EQ(end_of(DatabaseTime{0}, kInfiniteLifetime), DatabaseTime::never());
    EXPECT_EQ(end_of(DatabaseTime{1}, kInfiniteLifetime - 1),
              DatabaseTime{1} + seconds(0xfffffffeLL));
}

}  // namespace
}  // namespace leasehold
