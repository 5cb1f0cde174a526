#include "store/repair/write_memory.h"

#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

TEST(WriteMemory, ReturnsEveryColumnAsItWas) {
    Lease row = wish(1, *Ip::from_text("2001:db8:100::"));
    row.kind = LeaseKind::Pd;
    row.prefix_length = 56;
    row.pool_id = 3;
    row.iaid = 4;
    row.client_id = {5, 6};
    row.state = LeaseState::Released;
    row.preferred_lifetime = 7;
    row.expires_at = DatabaseTime::never();
    row.changed_at = {8};
    row.hostname = "host";
    row.fqdn_reverse = true;
    row.relay_id = {9};
    row.remote_id = {10, 11};
    row.user_context = std::string(65'535, 'x');
    row.write_id = 12;
    WriteMemory memory;
    memory.add(wish(2, address(2)));
    memory.add(row);
    EXPECT_EQ(memory.read(0, 10).rows, (std::vector{wish(2, address(2)), row}));
    EXPECT_EQ(memory.read(1, 10).rows, std::vector{row});
    EXPECT_EQ(memory.read(0, 1).last, 1);
    EXPECT_TRUE(memory.read(2, 10).rows.empty());
}

TEST(WriteMemory, DropsTheOldestRowsWhenFullAndSaysSo) {
    WriteMemory memory(4096);
    for (unsigned n = 1; n <= 1000; ++n) memory.add(wish(n, address(n)));
    EXPECT_LE(memory.bytes(), 4096U);
    const WriteMemory::Rows all = memory.read(0, 1000);
    EXPECT_TRUE(all.has_gap);
    EXPECT_EQ(all.last, 1000);
    EXPECT_EQ(all.rows.back().address, address(1000));
    EXPECT_FALSE(memory.read(1000 - std::ssize(all.rows), 1000).has_gap);
    EXPECT_TRUE(memory.read(999 - std::ssize(all.rows), 1000).has_gap);
}

TEST(WriteMemory, RowsAgeOnlyOnceTheDatabaseHasConfirmedThem) {
    const DatabaseTime start{1'000'000};
    WriteMemory memory;
    memory.add(wish(1, address(1)));
    memory.confirm(0, start, seconds(10));
    memory.confirm(1, start + seconds(100), seconds(10));
    EXPECT_EQ(memory.read(0, 10).rows.size(), 1U);
    memory.confirm(1, start + seconds(110), seconds(10));
    EXPECT_EQ(memory.bytes(), 0U);
    EXPECT_FALSE(memory.read(1, 10).has_gap);
}

}  // namespace
}  // namespace leasehold::test
