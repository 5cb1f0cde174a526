// The queue of audit entries in floods, outages and failovers.
#include "control/access/audit_queue.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

class AuditQueueTest : public ::testing::Test {
  public:
    AuditEntry from(const std::string& address) { return {.id = last_id += 2, .address = address}; }

    void write_all() {
        for (int round = 0; round < 1000 && queue.has_due(now); ++round) {
            const auto batch = queue.due(now);
            for (const QueuedEntry& one : batch) table[one.entry.id] = one.entry;
            writes += batch.size();
            queue.mark_written(batch, now);
        }
    }
    std::int64_t total() const {
        std::int64_t sum = 0;
        for (const auto& [id, entry] : table) sum += entry.count;
        return sum;
    }

    AuditQueue queue;
    MonotonicTime now;
    std::int64_t last_id = 1;
    std::map<std::int64_t, AuditEntry> table;
    std::size_t writes = 0;
};

TEST_F(AuditQueueTest, CountsAFloodInFewRecordsAndDisplacesNothing) {
    for (int i = 0; i < 3000; ++i) {
        queue.add_refusal(from(std::to_string(i % 200)), /*is_stranger=*/true, now);
        now = now + seconds(1);
        write_all();
    }
    EXPECT_TRUE(queue.add_refusal(from("an operator"), /*is_stranger=*/false, now));
    EXPECT_TRUE(queue.add_refusal({.id = 1, .user = "kim"}, /*is_stranger=*/true, now));
    queue.add(from("an admin"), now);
    now = now + seconds(3600);
    write_all();
    EXPECT_EQ(table.size(), kRefusalEntriesMax + 4);
    EXPECT_EQ(total(), 3003);
    EXPECT_LT(writes, 20 * table.size());
    EXPECT_TRUE(queue.add_refusal(from("199"), /*is_stranger=*/true, now));
}

TEST_F(AuditQueueTest, BeginsANewEntryEachHourOfAFlood) {
    for (int second = 0; second < 3 * 3600; ++second, now = now + seconds(1)) {
        write_all();
        queue.add_refusal(from("a stranger"), /*is_stranger=*/true, now);
        ASSERT_GE(total(), second - 301);
    }
    EXPECT_EQ(table.size(), 3U);
}

TEST_F(AuditQueueTest, SaysHowManyEntriesDidNotFit) {
    for (std::size_t i = 0; i < kAuditWaitingMax + 7; ++i) queue.add(from("an admin"), now);
    write_all();
    EXPECT_EQ(table.size(), kAuditWaitingMax + 1);
    EXPECT_EQ(table.rbegin()->second.action, "audit");
    EXPECT_EQ(table.rbegin()->second.count, 7);
}

TEST_F(AuditQueueTest, RepeatsTheLatestEntriesAfterAFailover) {
    queue.add(from("long ago"), now);
    write_all();
    now = now + seconds(3600);
    queue.add(from("an admin"), now);
    queue.add_refusal(from("a stranger"), /*is_stranger=*/true, now);
    write_all();
    table.clear();
    queue.repeat_written(now);
    write_all();
    EXPECT_EQ(total(), 2);
}

}  // namespace
}  // namespace leasehold
