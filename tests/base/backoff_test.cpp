#include "base/backoff.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

TEST(Backoff, DoublesUpToItsLimitUntilItIsReset) {
    Backoff backoff(seconds(1), seconds(5));
    for (const int expected : {1, 2, 4}) EXPECT_EQ(backoff.next(), seconds(expected));
    for (int failures = 0; failures < 100; ++failures) EXPECT_EQ(backoff.next(), seconds(5));
    backoff.reset();
    EXPECT_EQ(backoff.peek(), seconds(1));
    EXPECT_EQ(backoff.next(), seconds(1));
}

}  // namespace
}  // namespace leasehold
