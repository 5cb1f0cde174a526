#include "store/duties/duty.h"

#include <gtest/gtest.h>

#include "store/memory/memory_lease_store.h"

namespace leasehold {
namespace {

class TwoClaimants : public testing::Test {
  protected:
    bool renews_unbroken(Duty& duty) {
        return duty.keep(database.duties(), now).value().is_unbroken;
    }

    MonotonicTime now{seconds(1000).us};
    MemoryDatabase database{[this] { return DatabaseTime{now.us}; }};
    Duty east{{"task", "east", 1}, seconds(7)}, west{{"task", "west", 2}, seconds(7)};
};

TEST_F(TwoClaimants, TheHolderStopsWorkingBeforeAnotherTakesOver) {
    EXPECT_FALSE(renews_unbroken(east));
    EXPECT_TRUE(east.may_work(now + seconds(6)));
    now = now + seconds(7);
    EXPECT_FALSE(east.may_work(now));
    renews_unbroken(west);
    EXPECT_FALSE(west.may_work(now));
    now = now + seconds(4);
    renews_unbroken(west);
    EXPECT_TRUE(west.may_work(now));
}

TEST_F(TwoClaimants, ARenewalShowsWhetherAnotherHeldTheDutyMeanwhile) {
    renews_unbroken(east);
    now = now + seconds(60);
    EXPECT_TRUE(renews_unbroken(east));
    now = now + seconds(60);
    renews_unbroken(west);
    west.resign(database.duties());
    EXPECT_FALSE(west.is_held());
    EXPECT_FALSE(renews_unbroken(east));
    EXPECT_TRUE(east.is_held());
}

TEST_F(TwoClaimants, AHolderWaitsLongerEachTimeBeforeItStepsDown) {
    EXPECT_FALSE(east.loses_patience(seconds(29)));
    EXPECT_TRUE(east.loses_patience(seconds(30)));
    EXPECT_FALSE(east.loses_patience(seconds(59)));
    east.reset_patience();
    EXPECT_TRUE(east.loses_patience(seconds(30)));
}

}  // namespace
}  // namespace leasehold
