#include "server/sockets/ping_table.h"

#include <gtest/gtest.h>

#include "tests/domain/world.h"

namespace leasehold {
namespace {

const Ip kFirst = ip("192.0.2.10");
const Ip kSecond = ip("192.0.2.11");
const std::vector<Ip> kWitnesses{ip("192.0.2.50"), ip("192.0.2.90")};

using Answers = std::vector<PingAnswer>;

/// Each address is pinged twice, 100 ms apart.
struct PingBench {
    std::vector<Ip> sent;
    bool can_send = true;
    PingTable table;

    explicit PingBench(std::size_t size_max = 8)
        : table(size_max, [this](const Ip& address) {
              if (can_send) sent.push_back(address);
              return can_send;
          }) {}

    bool add(const Ip& address, std::int64_t at_ms = 0, const std::vector<Ip>& witnesses = {}) {
        const Datagram discover{{static_cast<std::uint8_t>(at_ms)}, {}, {}, {}};
        return table.add(discover, {address, {true, 2, 100, 60}, 1, witnesses},
                         kHostNow + milliseconds(at_ms));
    }
    void tick(std::int64_t at_ms) { table.tick(kHostNow + milliseconds(at_ms)); }
    Answers answers() {
        Answers all;
        for (const Datagram& discover : table.take_done()) all.append_range(discover.pings);
        return all;
    }
    void find_that_all_answer() {
        add(kFirst, 0, kWitnesses);
        table.replied(kFirst);
        for (const Ip& witness : kWitnesses) table.replied(witness);
    }
};

TEST(PingTable, AsksAsOftenAsWishedAndTakesSilenceForFree) {
    PingBench bench;
    EXPECT_EQ(bench.table.next_due(), MonotonicTime::never());
    ASSERT_TRUE(bench.add(kFirst));
    EXPECT_EQ(bench.table.next_due(), kHostNow + milliseconds(100));
    bench.tick(99);
    EXPECT_EQ(bench.sent, std::vector{kFirst});
    bench.tick(100);
    EXPECT_EQ(bench.answers(), Answers{});
    bench.tick(200);
    EXPECT_EQ(bench.sent, (std::vector{kFirst, kFirst}));
    EXPECT_EQ(bench.answers(), (Answers{{kFirst, false}}));
    EXPECT_EQ(bench.table.next_due(), MonotonicTime::never());
}

TEST(PingTable, GoesOnAtOnceWhenSomebodyReplies) {
    PingBench bench;
    bench.add(kFirst);
    bench.add(kSecond);
    bench.table.replied(kFirst);
    bench.table.replied(kFirst);
    EXPECT_EQ(bench.answers(), (Answers{{kFirst, true}}));
}

TEST(PingTable, KeepsWhatWasFoundBefore) {
    PingBench bench;
    Datagram discover;
    discover.pings = {{kFirst, true}};
    bench.table.add(discover, {kSecond, {}}, kHostNow);
    bench.tick(100);
    EXPECT_EQ(bench.answers(), (Answers{{kFirst, true}, {kSecond, false}}));
}

TEST(PingTable, OfTwoForOneAddressTheLaterGoesOn) {
    PingBench bench(1);
    EXPECT_TRUE(bench.add(kFirst));
    EXPECT_TRUE(bench.add(kFirst, 50));
    EXPECT_EQ(bench.sent.size(), 1U);
    bench.table.replied(kFirst);
    const auto done = bench.table.take_done();
    ASSERT_EQ(done.size(), 1U);
    EXPECT_EQ(done[0].wire, Bytes{50});
}

TEST(PingTable, RefusesWhenItIsFullOrCannotSend) {
    PingBench bench(1);
    bench.can_send = false;
    EXPECT_FALSE(bench.add(kFirst));
    bench.can_send = true;
    EXPECT_TRUE(bench.add(kFirst));
    EXPECT_FALSE(bench.add(kSecond));
}

TEST(PingTable, IgnoresRepliesWhereAllWitnessesAnswer) {
    PingBench bench;
    bench.find_that_all_answer();
    EXPECT_EQ(bench.answers(), (Answers{{kFirst, false}}));
    EXPECT_EQ(bench.table.answering_subnets(), std::set<std::uint32_t>{1});
    bench.add(kSecond);
    bench.table.replied(kSecond);
    EXPECT_EQ(bench.answers(), (Answers{{kSecond, false}}));
}

TEST(PingTable, ExcusesAFewOfManyWitnesses) {
    PingBench bench;
    std::vector<Ip> witnesses;
    for (unsigned i = 0; i < 32; ++i) witnesses.push_back(kWitnesses[0].plus(i));
    bench.add(kFirst, 0, witnesses);
    for (unsigned i = 0; i < 29; ++i) bench.table.replied(witnesses[i]);
    EXPECT_TRUE(bench.table.answering_subnets().empty());
    bench.table.replied(witnesses[29]);
    EXPECT_EQ(bench.table.answering_subnets(), std::set<std::uint32_t>{1});
}

TEST(PingTable, BelievesAReplyIfOneWitnessIsSilent) {
    PingBench bench;
    bench.add(kFirst, 0, kWitnesses);
    bench.table.replied(kFirst);
    bench.table.replied(kWitnesses[0]);
    EXPECT_EQ(bench.answers(), Answers{});
    bench.tick(100);
    EXPECT_EQ(bench.answers(), (Answers{{kFirst, true}}));
    EXPECT_TRUE(bench.table.answering_subnets().empty());

    bench.sent.clear();
    bench.add(kSecond, 200, kWitnesses);
    EXPECT_EQ(bench.sent, std::vector{kSecond}) << "the last survey is too recent";
}

TEST(PingTable, BelievesRepliesAgainOnceAnAddressIsSilent) {
    PingBench bench;
    bench.find_that_all_answer();
    bench.add(kSecond);
    bench.tick(100);
    bench.tick(200);
    EXPECT_TRUE(bench.table.answering_subnets().empty());
}

TEST(PingTable, ForgetsASubnetThatIsNoLongerPinged) {
    PingBench bench;
    bench.find_that_all_answer();
    bench.table.forget_subnets_unless([](std::uint32_t id) { return id != 1; });
    EXPECT_TRUE(bench.table.answering_subnets().empty());
}

}  // namespace
}  // namespace leasehold
