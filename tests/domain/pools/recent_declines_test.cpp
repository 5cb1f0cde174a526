#include "domain/pools/recent_declines.h"

#include <gtest/gtest.h>

#include "domain/lease_marks.h"
#include "tests/domain/world.h"

namespace leasehold {
namespace {

Lease declined_by(std::uint32_t decliner, std::uint32_t address) {
    Lease row;
    row.address = Ip::v4(address);
    row.state = LeaseState::Declined;
    row.changed_at = kNow;
    row.write_id = decliner_mark(decliner).put_on(5);
    return row;
}

TEST(RecentDeclines, CountsEachAddressOnceForAnHour) {
    RecentDeclines declines;
    for (const std::uint32_t address : {1U, 2U, 1U}) declines.learn(declined_by(7, address), kNow);
    EXPECT_EQ(declines.count(7, kNow + seconds(3599)), 2U);
    EXPECT_EQ(declines.count(7, kNow + seconds(3600)), 0U);
    EXPECT_EQ(declines.count(6, kNow), 0U);
}

TEST(RecentDeclines, ForgetsTheOldestWhenItIsFull) {
    RecentDeclines declines;
    for (std::uint32_t i = 0; i <= RecentDeclines::kMax; ++i)
        declines.learn(declined_by(i, i), kNow);
    EXPECT_EQ(declines.count(0, kNow), 0U);
    EXPECT_EQ(declines.count(1, kNow), 1U);
}

}  // namespace
}  // namespace leasehold
