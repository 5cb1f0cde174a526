#include "dns/key_schedule.h"

#include <gtest/gtest.h>

#include <vector>

namespace leasehold {
namespace {

class GssKeySchedule : public testing::Test {
  protected:
    /// Moves to the next negotiation. Returns the seconds until then.
    std::int64_t wait() {
        const Duration pause = std::max(schedule.due() - now, Duration{});
        now = now + pause;
        return pause.us / seconds(1).us;
    }

    MonotonicTime now{seconds(1000).us};
    KeySchedule schedule{GssTiming{}};
};

TEST_F(GssKeySchedule, RenewsAKeyBeforeItsEndHoweverShortItIs) {
    EXPECT_EQ(wait(), 0);
    for (const auto& [lifetime, pause] : {std::pair(86400, 2700), {100, 75}, {0, 1}}) {
        schedule.succeeded(now, seconds(lifetime));
        EXPECT_EQ(wait(), pause);
    }
}

TEST_F(GssKeySchedule, RetriesSoonUnlessTheAccountCouldBeLocked) {
    for (const int pause : {1, 2, 4, 8, 8}) {
        schedule.failed(now, /*is_refused=*/false);
        EXPECT_EQ(wait(), pause);
    }
    schedule.failed(now, /*is_refused=*/true);
    schedule.key_rejected(now);
    EXPECT_EQ(wait(), 120);
    schedule.succeeded(now, seconds(3600));
    schedule.failed(now, /*is_refused=*/false);
    EXPECT_EQ(wait(), 1);
}

TEST_F(GssKeySchedule, ReplacesARejectedKeyAtOnceButNotOneAfterTheOther) {
    for (int restart = 0; restart < 2; ++restart) {
        schedule.succeeded(now, seconds(3600));
        now = now + seconds(100);
        for (const int pause : {0, 2, 4, 8, 16, 32, 60, 60}) {
            schedule.key_rejected(now);
            schedule.key_rejected(now);
            EXPECT_EQ(wait(), pause);
            schedule.succeeded(now, seconds(3600));
        }
    }
}

}  // namespace
}  // namespace leasehold
