#include "server/queues/lanes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/server/lab.h"

namespace leasehold {
namespace {

Queued queued(const Packet4& packet) {
    Datagram out = datagram(packet);
    const Peek peek = peek4(out.wire);
    return {std::move(out), peek};
}

Packet4 numbered(MessageType4 type, std::uint8_t client, std::uint32_t xid) {
    Packet4 packet = message(type, client);
    packet.xid = xid;
    return packet;
}

std::vector<std::uint32_t> xids(const Batch& batch) {
    std::vector<std::uint32_t> all;
    for (const Datagram& one : batch.datagrams) all.push_back(decode4(one.wire).value().xid);
    return all;
}

using Xids = std::vector<std::uint32_t>;

/// Returns the datagram that was dropped, if any.
std::optional<Queued> push(Lanes& lanes, Queued queued) {
    lanes.push(std::move(queued));
    std::vector<Queued> dropped = lanes.take_dropped();
    EXPECT_LE(dropped.size(), 1U);
    return dropped.empty() ? std::nullopt : std::optional(std::move(dropped.front()));
}

Lanes filled(std::size_t size_max, const std::vector<Packet4>& packets) {
    Lanes lanes(size_max);
    for (const Packet4& packet : packets) push(lanes, queued(packet));
    return lanes;
}

constexpr auto kDiscover = MessageType4::Discover;
constexpr auto kRequest = MessageType4::Request;

TEST(Lanes, KnowTheirOldestDatagramWhileItIsOvertakenOrInProgress) {
    Lanes lanes(8);
    const auto push_at = [&](MessageType4 type, std::uint8_t time) {
        Queued one = queued(numbered(type, time, time));
        one.queued_at = {time};
        push(lanes, std::move(one));
    };
    push_at(kDiscover, 1);
    push_at(kRequest, 2);
    push_at(kRequest, 3);
    lanes.done(lanes.take(1));
    EXPECT_EQ(lanes.oldest().us, 1);
    const Batch request = lanes.take(1), discover = lanes.take(1);
    EXPECT_EQ(lanes.oldest().us, 1);
    lanes.done(discover);
    EXPECT_EQ(lanes.oldest().us, 3);
    lanes.done(request);
    EXPECT_EQ(lanes.oldest(), MonotonicTime::never());
}

TEST(Lanes, ClientsThatHaveComeFurtherGoFirst) {
    Lanes lanes =
        filled(8, {numbered(kDiscover, 1, 1), numbered(kRequest, 2, 2),
                   numbered(MessageType4::Release, 3, 3), numbered(MessageType4::Inform, 4, 4),
                   numbered(kDiscover, 5, 5), configured(numbered(kRequest, 6, 6), "192.0.2.66")});
    Queued pinged = queued(numbered(kDiscover, 7, 7));
    pinged.datagram.first_seen = false;
    push(lanes, pinged);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{3, 6, 2, 4, 7, 1, 5}));
    EXPECT_TRUE(lanes.empty());
}

TEST(Lanes, CopiesOfWhatIsNotAnsweredYetAreDropped) {
    Lanes lanes(8);
    const Queued one = queued(numbered(kRequest, 1, 1));
    EXPECT_FALSE(push(lanes, one));
    EXPECT_TRUE(push(lanes, one)->is_copy) << "it waits";
    const Batch batch = lanes.take(64);
    EXPECT_TRUE(push(lanes, one)->is_copy) << "it is under way";
    lanes.done(batch);
    EXPECT_FALSE(push(lanes, one)) << "it was answered: the client has not heard that";
}

TEST(Lanes, BatchHoldsOneDatagramOfAClientAndTheRestStaysInOrder) {
    Lanes lanes =
        filled(8, {numbered(kRequest, 1, 1), numbered(kRequest, 1, 2), numbered(kRequest, 2, 3),
                   numbered(kRequest, 1, 4), numbered(kDiscover, 2, 5), numbered(kDiscover, 3, 6)});
    const auto take = [&] {
        const Batch batch = lanes.take(64);
        lanes.done(batch);
        return xids(batch);
    };
    EXPECT_EQ(take(), (Xids{1, 3, 6}));
    EXPECT_EQ(take(), (Xids{2, 5}));
    EXPECT_EQ(take(), (Xids{4}));
    EXPECT_EQ(take(), Xids{});
}

TEST(Lanes, ClientsOfOneIdentifierOrOneHardwareAddressAreOneClient) {
    const auto named = [](Packet4 packet, std::string_view id) {
        return with(std::move(packet), option4::kClientIdentifier, hex(id));
    };
    Lanes lanes =
        filled(8, {named(numbered(kRequest, 1, 1), "0011"), named(numbered(kRequest, 2, 2), "0011"),
                   named(numbered(kRequest, 2, 3), "0022")});
    for (const std::uint32_t xid : {1U, 2U, 3U}) {
        const Batch batch = lanes.take(64);
        EXPECT_EQ(xids(batch), (Xids{xid}));
        lanes.done(batch);
    }
}

TEST(Lanes, DatagramWhoseClientIsNotClearMakesABatchOfItsOwn) {
    // RFC 3396: option 61 in two parts; only decoding joins them.
    Queued parts = queued(numbered(kRequest, 2, 2));
    parts.datagram.wire.pop_back();
    const Bytes twice =
        hex("3d0200113d0200"
            "22ff");
    parts.datagram.wire.resize(240);
    const Bytes type = hex("350103");
    parts.datagram.wire.insert(parts.datagram.wire.end(), type.begin(), type.end());
    parts.datagram.wire.insert(parts.datagram.wire.end(), twice.begin(), twice.end());
    parts.peek = peek4(parts.datagram.wire);
    ASSERT_FALSE(parts.peek.client_is_certain);

    Lanes lanes(8);
    push(lanes, queued(numbered(kRequest, 1, 1)));
    push(lanes, parts);
    push(lanes, queued(numbered(kRequest, 3, 3)));
    for (const std::uint32_t xid : {1U, 2U, 3U}) {
        const Batch batch = lanes.take(64);
        EXPECT_EQ(xids(batch), (Xids{xid}));
        lanes.done(batch);
    }
}

TEST(Lanes, SteadyRenewalsDoNotStarveADatagramThatNeedsABatchOfItsOwn) {
    Lanes lanes(8);
    Queued loner = queued(numbered(kRequest, 1, 1));
    loner.peek.client_is_certain = false;
    push(lanes, loner);
    push(lanes, queued(numbered(kDiscover, 2, 2)));
    std::vector<Xids> batches;
    for (std::uint8_t n = 11; n <= 13; ++n) {
        push(lanes, queued(configured(numbered(kRequest, n, n), "192.0.2.66")));
        const Batch batch = lanes.take(64);
        batches.push_back(xids(batch));
        lanes.done(batch);
    }
    EXPECT_EQ(batches, (std::vector<Xids>{{11}, {1}, {12, 13, 2}}));
}

TEST(Lanes, BatchIsBounded) {
    Lanes lanes(100);
    for (std::uint8_t n = 0; n < 100; ++n) push(lanes, queued(numbered(kRequest, n, n)));
    EXPECT_EQ(lanes.take(64).datagrams.size(), 64U);
    EXPECT_EQ(lanes.take(64).datagrams.size(), 36U);
}

TEST(Lanes, FullLaneOfRequestsDropsTheNewest) {
    Lanes lanes = filled(2, {numbered(kRequest, 1, 1), numbered(kRequest, 2, 2)});
    const auto dropped = push(lanes, queued(numbered(kRequest, 3, 3)));
    ASSERT_TRUE(dropped);
    EXPECT_EQ(decode4(dropped->datagram.wire).value().xid, 3U);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{1, 2}));
}

TEST(Lanes, FullLaneOfDiscoversDropsTheOldest) {
    Lanes lanes = filled(2, {numbered(kDiscover, 1, 1), numbered(kDiscover, 2, 2)});
    const auto dropped = push(lanes, queued(numbered(kDiscover, 3, 3)));
    ASSERT_TRUE(dropped);
    EXPECT_EQ(decode4(dropped->datagram.wire).value().xid, 1U);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{2, 3}));
}

TEST(Lanes, FloodOfDiscoversCostsNoRequest) {
    Lanes lanes(4);
    for (std::uint8_t n = 0; n < 50; ++n) push(lanes, queued(numbered(kDiscover, n, n)));
    EXPECT_FALSE(push(lanes, queued(numbered(kRequest, 99, 99))));
    EXPECT_EQ(xids(lanes.take(64)).front(), 99U);
}

/// Lanes of 64, full of what came by this relay.
Lanes flooded(MessageType4 type, std::string_view relay) {
    Lanes lanes(64);
    for (std::uint8_t n = 0; n < 200; ++n)
        push(lanes, queued(relayed(numbered(type, n, n), relay)));
    return lanes;
}

/// The relay of each that goes for 20 newcomers from this one.
std::set<std::uint32_t> relays_dropped(Lanes& lanes, MessageType4 type, std::string_view relay) {
    std::set<std::uint32_t> relays;
    for (std::uint8_t n = 0; n < 20; ++n) {
        const auto dropped = push(lanes, queued(relayed(numbered(type, n, 1000), relay)));
        if (dropped) relays.insert(dropped->peek.relay);
    }
    return relays;
}

TEST(Lanes, FloodFromOneRelayCostsOnlyItsOwn) {
    for (const MessageType4 type : {kDiscover, kRequest}) {
        Lanes lanes = flooded(type, "192.0.2.2");
        const std::set<std::uint32_t> flooder{ip("192.0.2.2").number()};
        EXPECT_EQ(relays_dropped(lanes, type, "192.0.2.3"), flooder);
        EXPECT_EQ(relays_dropped(lanes, type, "192.0.2.2"), flooder);
        EXPECT_EQ(lanes.size(), 64U);
    }
}

TEST(Lanes, RelaysThatAreInventedMakeNoCrowd) {
    Lanes lanes = flooded(kDiscover, "192.0.2.2");
    lanes.take(64);
    for (std::uint8_t n = 0; n < 65; ++n) {
        const std::string relay = "198.51.100." + std::to_string(n);
        const auto dropped = push(lanes, queued(relayed(numbered(kDiscover, n, n), relay)));
        ASSERT_EQ(dropped.has_value(), n == 64);
        if (dropped) {
            EXPECT_EQ(dropped->peek.relay, ip("198.51.100.0").number());
        }
    }
}

TEST(Lanes, WhoHasADatagramUnderWayWaitsUntilItIsDone) {
    Lanes lanes = filled(8, {numbered(kRequest, 1, 1), numbered(kRequest, 2, 2)});
    const Batch first = lanes.take(1);
    ASSERT_EQ(xids(first), (Xids{1}));
    push(lanes, queued(numbered(kRequest, 1, 3)));
    push(lanes, queued(numbered(kRequest, 3, 4)));
    const Batch second = lanes.take(64);
    EXPECT_EQ(xids(second), (Xids{2, 4}));
    EXPECT_TRUE(lanes.take(64).empty());
    EXPECT_EQ(lanes.size(), 1U);
    lanes.done(second);
    EXPECT_TRUE(lanes.take(64).empty());
    lanes.done(first);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{3}));
}

constexpr std::size_t kPlenty = 1U << 20;

TEST(Lanes, KeepAStormInTheirBacklogsAndServeTheFreshFirst) {
    Lanes lanes(2, kPlenty);
    for (std::uint8_t n = 1; n <= 8; ++n) {
        EXPECT_FALSE(push(lanes, queued(numbered(n <= 4 ? kDiscover : kRequest, n, n))));
    }
    EXPECT_FALSE(push(lanes, queued(configured(numbered(kRequest, 9, 9), "192.0.2.66"))));
    EXPECT_EQ(lanes.size(), 9U);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{9, 5, 6, 7, 8, 3, 4, 1, 2}));
    EXPECT_TRUE(lanes.empty());
}

TEST(Lanes, AnswerOnlyTheLatestMessageOfAClientInTheBacklog) {
    Lanes lanes(1, kPlenty);
    push(lanes, queued(numbered(kDiscover, 1, 1)));
    push(lanes, queued(numbered(kDiscover, 2, 2)));
    const auto earlier = push(lanes, queued(numbered(kDiscover, 1, 3)));
    ASSERT_TRUE(earlier);
    EXPECT_TRUE(earlier->is_copy);
    EXPECT_EQ(xids(lanes.take(64)), (Xids{3, 2}));
}

TEST(Lanes, AnOldDiscoverDoesNotDisplaceItsClientsRequestFromTheBacklog) {
    Lanes lanes(1, kPlenty);
    push(lanes, queued(numbered(kDiscover, 1, 1)));
    push(lanes, queued(numbered(kRequest, 2, 2)));
    push(lanes, queued(numbered(kRequest, 1, 3)));
    push(lanes, queued(numbered(kDiscover, 4, 4)));
    push(lanes, queued(numbered(kDiscover, 1, 5)));
    EXPECT_EQ(xids(lanes.take(64)), (Xids{2, 3, 4}));
}

/// Takes batches until the lanes are empty, and counts their datagrams.
std::size_t serve_all(Lanes& lanes) {
    std::size_t served = 0;
    for (int batches = 0; batches < 100 && !lanes.empty(); ++batches) {
        const Batch batch = lanes.take(64);
        served += batch.datagrams.size();
        lanes.done(batch);
    }
    return served;
}

TEST(Lanes, BacklogKeepsTheMessagesOfOneClientThatAskForDifferentThings) {
    Lanes lanes(1, kPlenty);
    push(lanes, queued(numbered(kRequest, 9, 1)));
    push(lanes, queued(numbered(kRequest, 1, 2)));
    push(lanes, queued(numbered(MessageType4::Inform, 1, 3)));
    push(lanes, queued(relayed(numbered(kRequest, 1, 4), "198.51.100.1")));
    EXPECT_EQ(serve_all(lanes), 4U);
}

TEST(Lanes, BacklogServesClientsThatShareAHardwareAddressInTurn) {
    Lanes lanes(1, kPlenty);
    for (std::uint8_t n = 1; n <= 20; ++n) {
        push(lanes,
             queued(with(numbered(kDiscover, 1, n), option4::kClientIdentifier, Bytes{0, n})));
    }
    EXPECT_EQ(serve_all(lanes), 20U);
}

TEST(Lanes, ADeclineMovesARenewalFromAFullLaneToTheBacklog) {
    Lanes lanes(2, kPlenty);
    for (std::uint8_t n = 1; n <= 2; ++n)
        push(lanes, queued(configured(numbered(kRequest, n, n), "192.0.2.66")));
    EXPECT_FALSE(push(lanes, queued(numbered(MessageType4::Decline, 3, 3))));
    EXPECT_EQ(xids(lanes.take(64)), (Xids{1, 3, 2}));
}

// It could be overtaken there by its client's next REQUEST, and would then end the new lease.
TEST(Lanes, KeepNoReleaseInABacklog) {
    Lanes lanes(1, kPlenty);
    EXPECT_FALSE(push(lanes, queued(numbered(MessageType4::Release, 1, 1))));
    EXPECT_TRUE(push(lanes, queued(numbered(MessageType4::Release, 2, 2))));
}

TEST(Lanes, DropFromTheBacklogWhatItsClientWouldHaveRepeated) {
    Lanes lanes(1, kPlenty);
    for (std::uint8_t n = 1; n <= 3; ++n) {
        Packet4 packet = numbered(kDiscover, n, n);
        packet.secs = n == 2 ? 4 : 0;
        push(lanes, queued(packet));
    }
    EXPECT_EQ(xids(lanes.take(64, MonotonicTime{} + Backlog::kWaitMin)), (Xids{3, 2}));
    const std::vector<Queued> dropped = lanes.take_dropped();
    ASSERT_EQ(dropped.size(), 1U);
    EXPECT_FALSE(dropped.front().is_copy);
}

TEST(Lanes, FullBacklogsDropDiscoversBeforeRequests) {
    Backlog one(seconds(1));
    one.add(queued(numbered(kRequest, 1, 1)));
    Lanes lanes(1, 2 * one.bytes());
    for (std::uint8_t n = 1; n <= 6; ++n) {
        push(lanes, queued(numbered(n <= 3 ? kDiscover : kRequest, n, n)));
    }
    EXPECT_EQ(xids(lanes.take(64)), (Xids{4, 5, 6, 3}));
}

}  // namespace
}  // namespace leasehold
