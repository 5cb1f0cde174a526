#include "store/events/backlog_counter.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace leasehold {
namespace {

constexpr std::uint64_t kRange = BacklogCounter::kRangeEvents;

class CountedBacklog : public ::testing::Test {
  protected:
    /// Adds events with even ids.
    void append(std::uint64_t events) {
        for (; events > 0; --events) ids_.push_back(last_ += 2);
    }
    std::vector<std::uint64_t> remove(std::ptrdiff_t first, std::ptrdiff_t events) {
        std::vector<std::uint64_t> gone(ids_.begin() + first, ids_.begin() + first + events);
        ids_.erase(ids_.begin() + first, ids_.begin() + first + events);
        return gone;
    }
    std::uint64_t count() {
        queries_ = 0;
        const auto query = [&](std::uint64_t after, std::uint64_t until) {
            ++queries_;
            const auto first = std::ranges::upper_bound(ids_, after);
            const auto events =
                std::min<std::ptrdiff_t>(std::ranges::upper_bound(ids_, until) - first, kRange);
            return BacklogCounter::Counted{static_cast<std::uint64_t>(events),
                                           events == 0 ? 0 : first[events - 1]};
        };
        return counter_.count(ids_.front(), query).value();
    }

    BacklogCounter counter_;
    std::vector<std::uint64_t> ids_;
    std::uint64_t last_ = 0;
    unsigned queries_ = 0;
};

TEST_F(CountedBacklog, OfAMillionTakesAFewQueriesOnceItIsKnown) {
    append(1'000'000);
    EXPECT_EQ(count(), 1'000'000U);
    for (int round = 0; round < 5; ++round) {
        append(3000);
        remove(0, 10'000);
        EXPECT_EQ(count(), ids_.size());
        EXPECT_LE(queries_, 5U);
    }
}

TEST_F(CountedBacklog, SeesDeletionsBehindAnEventThatStays) {
    append(20 * kRange);
    count();
    remove(1, 10 * kRange);
    EXPECT_EQ(count(), ids_.size());
    count();
    EXPECT_LE(queries_, 5U) << "the empty ranges are forgotten";
    counter_.note_deleted(remove(5 * kRange, 100));
    EXPECT_EQ(count(), ids_.size());
}

TEST_F(CountedBacklog, CatchesUpWithLateCommitsAndOthersDeletions) {
    append(8 * kRange);
    count();
    remove(6 * kRange + 5, 100);
    ids_.insert(ids_.begin() + 3 * kRange + 7, ids_[3 * kRange + 7] - 1);
    for (int round = 0; round < 8; ++round) count();
    EXPECT_EQ(count(), ids_.size());
}

TEST_F(CountedBacklog, BoundsOneCallAndGoesOnInTheNext) {
    append((BacklogCounter::kQueriesMax + 10) * kRange);
    EXPECT_LT(count(), ids_.size());
    EXPECT_EQ(queries_, BacklogCounter::kQueriesMax);
    EXPECT_EQ(count(), ids_.size());
}

}  // namespace
}  // namespace leasehold
