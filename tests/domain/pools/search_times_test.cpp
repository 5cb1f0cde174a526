#include "domain/pools/search_times.h"

#include <gtest/gtest.h>

#include "tests/domain/world.h"

namespace leasehold {
namespace {

TEST(SearchTimes, LetChangesBeLookedAtOftenButNeverFarBack) {
    SearchTimes times;
    EXPECT_FALSE(times.may_look_at_changes(kNow)) << "nothing is known at all";
    times.saw_changes(kNow);
    times.saw_changes(kNow - seconds(1));
    EXPECT_EQ(times.changes_seen(), kNow);
    EXPECT_TRUE(times.may_look_at_changes(kNow));
    EXPECT_TRUE(times.may_look_at_changes(kNow));
    times.looked_in_vain(kNow);
    EXPECT_FALSE(times.may_look_at_changes(kNow));
    EXPECT_TRUE(times.may_look_at_changes(kNow + milliseconds(10)));
    EXPECT_FALSE(times.are_changes_missed());
    EXPECT_FALSE(times.may_look_at_changes(kNow + seconds(11)));
    EXPECT_TRUE(times.are_changes_missed());
    times.saw_changes(kNow + seconds(11));
    EXPECT_FALSE(times.are_changes_missed());
}

TEST(SearchTimes, LetTheStoreBeAskedForAWholePoolOnceASecond) {
    SearchTimes times;
    EXPECT_TRUE(times.may_refresh(1, kNow));
    EXPECT_FALSE(times.may_refresh(1, kNow));
    EXPECT_TRUE(times.may_refresh(2, kNow));
    EXPECT_TRUE(times.may_refresh(1, kNow + seconds(1)));
    EXPECT_FALSE(times.may_refresh(1, kNow + seconds(1)));
}

TEST(SearchTimes, KnowWhereEachSubnetsSearchGoesOn) {
    SearchTimes times;
    times.start_refresh_at(1, ip("192.0.2.15"));
    EXPECT_EQ(times.refresh_start(1), ip("192.0.2.15"));
    EXPECT_EQ(times.refresh_start(2), Ip());
}

}  // namespace
}  // namespace leasehold
