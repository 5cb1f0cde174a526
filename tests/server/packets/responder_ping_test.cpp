// DISCOVERs that wait for a ping: nothing else does, and what it finds harms nobody's lease.

#include <gtest/gtest.h>

#include "tests/server/lab.h"

namespace leasehold {
namespace {

Config pinging_config(std::string_view first, std::string_view last) {
    Config config = config_with_pool(first, last);
    config.subnets.front().ping_check.enabled = true;
    return config;
}

TEST(ResponderPing, OffersWhatNobodyRepliesFrom) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.10"));
    ASSERT_TRUE(lab.hear({datagram(discover())}));
    EXPECT_TRUE(lab.sent.empty()) << "it waits";
    ASSERT_EQ(lab.pinged.size(), 1U);
    EXPECT_EQ(lab.pinged[0].second, ip("192.0.2.10"));
    ASSERT_TRUE(lab.end_ping(/*in_use=*/false));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Offer});
    EXPECT_EQ(lab.observer.lines, (std::vector<std::string>{"received", "sent"})) << "once";
}

TEST(ResponderPing, OffersWithoutAPingWhereTooManyWait) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.20"));
    lab.room_for_pings = 1;
    ASSERT_TRUE(lab.hear({datagram(discover(1)), datagram(discover(2))}));
    EXPECT_EQ(lab.pinged.size(), 1U);
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Offer});
    EXPECT_EQ(lab.observer.pings_skipped, 1U);
}

TEST(ResponderPing, PingsNothingInAStorm) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.250"));
    std::vector<Datagram> storm;
    for (std::size_t i = 1; i <= kStormBatchMin; ++i) {
        storm.push_back(datagram(discover(static_cast<std::uint8_t>(i))));
    }
    ASSERT_TRUE(lab.hear(storm));
    EXPECT_TRUE(lab.pinged.empty());
    EXPECT_EQ(lab.sent.size(), kStormBatchMin);
}

TEST(ResponderPing, DoesNotOfferAnAddressInUseThatItCannotPingAgain) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.10"));
    ASSERT_TRUE(lab.hear({datagram(discover(1))}));
    ASSERT_TRUE(lab.end_ping(/*in_use=*/true));
    lab.now = lab.now + seconds(2);
    lab.room_for_pings = 0;
    ASSERT_TRUE(lab.hear({datagram(discover(2))}));
    EXPECT_TRUE(lab.sent.empty());
    EXPECT_EQ(lab.observer.events.back(), EventKind::PoolExhausted);
    EXPECT_EQ(lab.database->rows().at(0).state, LeaseState::Declined);
}

TEST(ResponderPing, LeavesTheLeaseOfWhoGotTheAddressMeanwhile) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.10"));
    ASSERT_TRUE(lab.hear({datagram(discover(1))}));
    ASSERT_TRUE(lab.hear({request_of(2, "192.0.2.10")}));
    ASSERT_EQ(types_of(lab.sent), Types{MessageType4::Ack});
    const std::vector<Lease> before = lab.database->rows();
    ASSERT_TRUE(lab.end_ping(/*in_use=*/true));
    EXPECT_EQ(lab.database->rows(), before);
}

TEST(ResponderPing, LeavesTheLeaseOfWhoIsFasterThanTheQuarantine) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.10"));
    ASSERT_TRUE(lab.hear({datagram(discover(1))}));
    lab.store.before_commit = [&] {
        Lease lease;
        lease.address = ip("192.0.2.10");
        lease.subnet_id = 1;
        lease.owner = {9};
        lease.valid_lifetime = 600;
        ASSERT_TRUE(lab.memory.commit(std::vector<Writes>{{{}, {{lease}}}}));
    };
    ASSERT_TRUE(lab.end_ping(/*in_use=*/true));
    ASSERT_EQ(lab.rows(), 1U);
    EXPECT_EQ(lab.database->rows()[0].state, LeaseState::Assigned);
    EXPECT_EQ(lab.database->rows()[0].owner, Bytes{9});
    EXPECT_TRUE(lab.sent.empty());
}

TEST(ResponderPing, TellsWhatItQuarantines) {
    Lab lab(pinging_config("192.0.2.10", "192.0.2.11"));
    ASSERT_TRUE(lab.hear({datagram(wishing(discover(), "192.0.2.10"))}));
    ASSERT_TRUE(lab.end_ping(/*in_use=*/true));
    EXPECT_EQ(lab.observer.events, std::vector{EventKind::FoundInUse});
    ASSERT_EQ(lab.pinged.size(), 1U) << "the next address is pinged as well";
    ASSERT_TRUE(lab.end_ping(/*in_use=*/false));
    EXPECT_EQ(types_of(lab.sent), Types{MessageType4::Offer});
    EXPECT_EQ(decoded(lab.sent[0]).yiaddr, ip("192.0.2.11"));
}

}  // namespace
}  // namespace leasehold
