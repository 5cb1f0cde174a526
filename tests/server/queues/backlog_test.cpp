#include "server/queues/backlog.h"

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

Queued waiting(Datagram datagram) {
    datagram.received = {7};
    const Peek seen = peek(datagram.family(), datagram.wire);
    return {std::move(datagram), seen, false, {9}};
}

TEST(Backlog, ReturnsEachDatagramAsItCame) {
    Datagram filled = datagram(discover(2)), long_one = datagram(solicit(3));
    std::fill(filled.wire.begin() + 44, filled.wire.begin() + 236, 'x');
    long_one.wire.resize(65'000);
    Backlog backlog(seconds(10));
    for (const Datagram& sent : {datagram(discover(1)), filled, datagram(solicit(1)), long_one}) {
        const Queued before = waiting(sent);
        ASSERT_TRUE(Backlog::can_keep(before));
        backlog.add(before);
        const Queued after = backlog.remove_first();
        EXPECT_EQ(after.datagram.wire, before.datagram.wire);
        EXPECT_EQ(after.datagram.arrival, before.datagram.arrival);
        EXPECT_EQ(after.datagram.received, before.datagram.received);
        EXPECT_EQ(after.queued_at, before.queued_at);
        EXPECT_EQ(after.peek, before.peek);
    }
    EXPECT_EQ(backlog.bytes(), 0U);
}

TEST(Backlog, HoldsADiscoverInLessThanItsSize) {
    Backlog backlog(seconds(10));
    const Queued one = waiting(datagram(discover()));
    backlog.add(one);
    EXPECT_LT(backlog.bytes(), one.datagram.wire.size());
}

TEST(Backlog, KeepsNothingForLongerThanItsLimitWhateverTheClientSays) {
    Packet4 patient = discover();
    patient.secs = 0xffff;
    const Queued one = waiting(datagram(patient));
    Backlog backlog(seconds(10));
    backlog.add(one);
    EXPECT_FALSE(backlog.is_first_stale(one.queued_at + seconds(9)));
    EXPECT_TRUE(backlog.is_first_stale(one.queued_at + seconds(10)));
}

TEST(Backlog, KeepsNoGarbageAndNoMessageThatHasWaitedForAPing) {
    Datagram garbage = datagram(discover()), pinged = garbage;
    garbage.wire.resize(100);
    pinged.first_seen = false;
    EXPECT_FALSE(Backlog::can_keep(waiting(garbage)));
    EXPECT_FALSE(Backlog::can_keep(waiting(pinged)));
}

}  // namespace
}  // namespace leasehold
