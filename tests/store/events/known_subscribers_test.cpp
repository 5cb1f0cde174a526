#include "store/events/known_subscribers.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

class SubscriberCache : public ::testing::Test {
  protected:
    using List = std::optional<std::vector<Subscription>>;

    /// The size of the list that a store gets. `meanwhile` happens while it reads the table.
    std::size_t size(const std::function<void()>& meanwhile = [] {}) {
        const auto list = known_.current([&](bool) -> Result<List> {
            ++reads_;
            const List answer = table_;
            meanwhile();
            return answer;
        });
        return list.value() == nullptr ? 0 : (*list)->size();
    }

    MonotonicTime now_;
    KnownSubscribers known_{[this] { return now_; }};
    std::vector<Subscription> table_ = {{{Family::V4, "a"}}};
    unsigned reads_ = 0;
};

TEST_F(SubscriberCache, IsReadByEveryStoreUntilOneHasSucceeded) {
    EXPECT_FALSE(known_.current([](bool) -> Result<List> { return fail("away"); }));
    size([&] { EXPECT_EQ(size(), 1U); });
    size();
    EXPECT_EQ(reads_, 2U);
}

TEST_F(SubscriberCache, IsRefreshedByOneStoreUnlessThatTakesTooLong) {
    size();
    table_.clear();
    now_ = now_ + kSubscribersRefresh;
    size([&] {
        EXPECT_EQ(size(), 1U);
        now_ = now_ + KnownSubscribers::kGrace;
        table_.resize(2);
        EXPECT_EQ(size(), 2U);
    });
    EXPECT_EQ(size(), 2U) << "the slow store's older answer does not replace it";
    EXPECT_EQ(reads_, 3U);
}

TEST_F(SubscriberCache, KeepsASubscriberThatWasAddedDuringARead) {
    size([&] { known_.add(table_.emplace_back(Subscription{{Family::V6, "b"}})); });
    EXPECT_EQ(size(), 2U);
    known_.remove({Family::V4, "a"});
    EXPECT_EQ(size(), 1U);
}

}  // namespace
}  // namespace leasehold
