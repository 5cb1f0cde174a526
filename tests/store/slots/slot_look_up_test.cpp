// Tests which windows of a large class are read. The contract tests cannot choose the window,
// because it depends on the database's clock.

#include "store/slots/slot_look_up.h"

#include <set>

#include "tests/store/slots/slot_words.h"

namespace leasehold::test {
namespace {

struct EmptySlots final : SlotReader {
    Result<std::vector<SlotRow>> slots_at(std::span<const Ip> /*addresses*/) override { return {}; }
    Result<std::vector<SlotRow>> slots_in(std::span<const SlotRange> ranges) override {
        reads.push_back(ranges.front());
        return {};
    }

    std::vector<SlotRange> reads;
};

TEST(SlotLookUp, EveryWindowHasRoomForABatchAndTogetherTheyCoverTheClass) {
    constexpr std::uint32_t kWindows = 3, kLimit = (kWindows - 1) * kSlotWindow + 1;
    std::vector<Question> questions;
    questions.reserve(kSlotWindow);
    for (unsigned n = 0; n < kSlotWindow; ++n) questions.push_back(slot_question(n, {{1, kLimit}}));
    std::set<std::uint32_t> numbers;
    for (std::int64_t now = 0; now < kWindows; ++now) {
        std::vector<Facts> answers(questions.size());
        answers.front().now = {now};
        EmptySlots slots;
        ASSERT_TRUE(SlotLookUp().add_slots(slots, questions, answers));
        ASSERT_EQ(slots.reads.size(), 1U) << "at time " << now;
        const SlotRange& window = slots.reads.front();
        for (std::uint32_t n = window.first; n <= window.last; ++n) numbers.insert(n);
    }
    EXPECT_EQ(numbers.size(), kLimit);
    EXPECT_EQ(*numbers.rbegin(), kLimit - 1);
}

}  // namespace
}  // namespace leasehold::test
