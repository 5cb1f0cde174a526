#include "server/observer/journal.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

constexpr MonotonicTime kJournalStart{1'000'000};

TEST(Journal, HandsOverEachLineUntilItIsWritten) {
    Journal journal("a", 7);
    journal.add({.topic = LineTopic::Trace, .text = "one\n"}, kJournalStart);
    const auto first = journal.unwritten();
    journal.add({.text = "two"}, kJournalStart);
    ASSERT_EQ(first.size(), 1U);
    EXPECT_EQ(first[0].line.text, "one\\x0a");
    EXPECT_EQ(first[0].line.frontend, "a");
    EXPECT_EQ(journal.unwritten().size(), 2U);
    journal.mark_written(first);
    ASSERT_EQ(journal.unwritten().size(), 1U);
    EXPECT_EQ(journal.unwritten()[0].line.number, 8U);
}

TEST(Journal, KeepsEventsThroughAFloodOfTraceLines) {
    Journal journal("a", 1);
    journal.add({.text = "event"}, kJournalStart);
    for (std::size_t i = 0; i < 3 * kJournalLines; ++i) {
        journal.add({.topic = LineTopic::Trace}, kJournalStart);
    }
    EXPECT_EQ(journal.unwritten().size(), kJournalLines + 1);
    const auto events =
        journal.latest({}, kJournalStart + seconds(5), DatabaseTime{} + seconds(60));
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].at, DatabaseTime{} + seconds(55));
}

TEST(Journal, SkipsARepeatedEventForAWhile) {
    Journal journal("a", 1);
    for (const Duration after : {Duration{}, seconds(1), kJournalRepeat}) {
        journal.add({.text = "again"}, kJournalStart + after);
    }
    EXPECT_EQ(journal.unwritten().size(), 2U);
    journal.add({.text = "over"}, kJournalStart + kJournalRepeat);
    journal.add({.text = "again"}, kJournalStart + kJournalRepeat);
    EXPECT_EQ(journal.unwritten().back().line.text, "again");
}

TEST(Journal, LetsNoGreedyClientUseUpTheRefusalsOfASecond) {
    Journal journal("a", 1);
    unsigned greedy = 0, others = 0;
    for (int i = 0; i < 1000; ++i) greedy += journal.admits_refusal(1, kJournalStart) ? 1U : 0U;
    for (std::uint64_t client = 2; client < 100; ++client) {
        others += journal.admits_refusal(client, kJournalStart) ? 1U : 0U;
    }
    EXPECT_EQ(greedy, 1U);
    EXPECT_EQ(others, kRefusalsPerSecond - 1);
    EXPECT_TRUE(journal.admits_refusal(99, kJournalStart + seconds(1)));
}

TEST(Journal, ReportsOnceThatARefusedClientHasALease) {
    Journal journal("a", 1);
    EXPECT_FALSE(journal.ends_refusal(5, kJournalStart));
    ASSERT_TRUE(journal.admits_refusal(5, kJournalStart));
    EXPECT_FALSE(journal.ends_refusal(6, kJournalStart));
    EXPECT_TRUE(journal.ends_refusal(5, kJournalStart + seconds(100)));
    EXPECT_FALSE(journal.ends_refusal(5, kJournalStart + seconds(100)));
}

}  // namespace
}  // namespace leasehold
