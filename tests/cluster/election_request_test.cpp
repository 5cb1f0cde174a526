// What the election asks of a message: who saw it, and how long its client has waited.
#include <gtest/gtest.h>

#include "cluster/election.h"
#include "domain/v4/heard.h"
#include "tests/domain/world.h"

namespace leasehold {
namespace {

Arrival sent_to(std::string_view destination) {
    Arrival arrival = by_broadcast();
    arrival.destination = ip(destination);
    return arrival;
}

TEST(Election, EverybodyHearsABroadcast) {
    World world;
    EXPECT_TRUE(every_frontend_sees(world.read(discover())));
    EXPECT_TRUE(every_frontend_sees(world.heard(sent_to("0.0.0.0")).read(discover())));
    // The broadcast address of the client's subnet.
    EXPECT_TRUE(every_frontend_sees(world.heard(sent_to("192.0.2.255")).read(discover())));
}

TEST(Election, OneHearsAUnicast) {
    World world;
    world.heard(by_unicast("192.0.2.10"));
    EXPECT_FALSE(every_frontend_sees(world.read(extending("192.0.2.10"))));
    EXPECT_FALSE(every_frontend_sees(world.read(discover())));
    // Another address of this host.
    EXPECT_FALSE(
        every_frontend_sees(world.heard(sent_to("203.0.113.7")).read(extending("192.0.2.10"))));
}

TEST(Election, RelaysSendToAllUnlessConfigured) {
    World world;
    world.heard(by_unicast("198.51.100.1"));
    EXPECT_TRUE(every_frontend_sees(world.read(relayed(discover(), "198.51.100.1"))));
    world.config.subnets[1].relay_sends_to_all = false;
    EXPECT_FALSE(every_frontend_sees(world.read(relayed(discover(), "198.51.100.1"))));
    // No subnet: each frontend says so in its own log.
    EXPECT_FALSE(every_frontend_sees(world.read(relayed(discover(), "203.0.113.1"))));
}

TEST(Election, OneHearsWhatIsSentToTheSharedIdentifier) {
    World world;
    for (Subnet& subnet : world.config.subnets) subnet.configured_identifier = ip("192.0.2.200");
    world.heard(sent_to("192.0.2.200"));
    EXPECT_FALSE(every_frontend_sees(world.read(extending("192.0.2.10"))));
    EXPECT_FALSE(every_frontend_sees(world.read(relayed(discover(), "198.51.100.1"))));
    // It is the destination that counts: a broadcast that only names it is heard by all.
    world.heard(by_broadcast());
    EXPECT_TRUE(every_frontend_sees(world.read(
        naming_server(wishing(message(MessageType4::Request), "192.0.2.10"), ip("192.0.2.200")))));
}

/// How many of 100 relayed clients frontend "c" of three answers at once.
std::size_t answered_by_c(World& world, const ElectionRules& rules, const RelaysByMember& heard,
                          const SubnetsByMember& lacking = {}) {
    ClusterView view{{}, Election("c", {{"a"}, {"b"}, {"c"}}, rules)};
    view.relays_heard = std::make_shared<RelaysByMember>(heard);
    view.subnets_lacking = std::make_shared<SubnetsByMember>(lacking);
    world.heard(by_unicast("198.51.100.1"));
    std::size_t count = 0;
    for (std::uint8_t n = 0; n < 100; ++n) {
        Packet4 packet = relayed(discover(), "198.51.100.1");
        packet.chaddr[5] = n;
        if (!answered_by_other(world.read(packet), view)) ++count;
    }
    return count;
}

TEST(Election, TakesNoMessageOfAnotherRelayForACopy) {
    World world;
    world.config.subnets[1].watches_relays = true;
    const auto hash = [&](std::string_view source, std::string_view giaddr) {
        world.heard(by_unicast(source));
        return relayed_message(world.read(relayed(discover(), giaddr))).value().message;
    };
    const std::uint64_t first = hash("198.51.100.1", "198.51.100.1");
    EXPECT_EQ(hash("198.51.100.1", "198.51.100.1"), first);
    EXPECT_NE(hash("198.51.100.2", "198.51.100.2"), first);
    EXPECT_NE(hash("198.51.100.2", "198.51.100.1"), first) << "both write their shared address";
}

TEST(Election, LeavesClientsOnlyToMembersThatHearTheirRelay) {
    World world;
    const std::size_t third = answered_by_c(world, {}, {});
    EXPECT_LT(third, 50U) << "relay-sends-to: all";
    world.config.subnets[1].watches_relays = true;
    const std::uint64_t relay =
        relayed_message(world.read(relayed(discover(), "198.51.100.1"))).value().relay;
    EXPECT_EQ(answered_by_c(world, {}, {{"a", {relay + 1}}}), 100U);
    EXPECT_EQ(answered_by_c(world, {}, {{"a", {relay}}, {"b", {relay}}}), third);
    const std::size_t half = answered_by_c(world, {}, {{"a", {relay}}});
    EXPECT_TRUE(third < half && half < 75) << half;
    world.config.high_availability.emplace_back();
    EXPECT_EQ(answered_by_c(world, {}, {}), third);
}

TEST(Election, AStandbyAnswersASubnetThatThoseBeforeItLack) {
    World world;
    const ElectionRules hot_standby{seconds(10), true};
    const std::uint32_t id = world.config.subnets[1].id;
    EXPECT_EQ(answered_by_c(world, hot_standby, {}, {{"a", {id}}, {"b", {id + 1}}}), 0U);
    EXPECT_EQ(answered_by_c(world, hot_standby, {}, {{"a", {id}}, {"b", {id}}}), 100U);
}

Duration waited(Packet4 packet, std::uint16_t secs, const World& world = {}) {
    packet.secs = secs;
    return waiting_time(world.read(std::move(packet)));
}

TEST(Election, BelievesSecs) {
    EXPECT_EQ(waited(discover(), 0), seconds(0));
    EXPECT_EQ(waited(discover(), 255), seconds(255));
    EXPECT_EQ(waited(discover(), 257), seconds(257));
    EXPECT_EQ(waited(discover(), 0xffff), seconds(0xffff));
}

// Kea saw Windows clients swap the octets: a low octet of 0 is taken for that.
TEST(Election, MendsSecsThatAreSwapped) {
    EXPECT_EQ(waited(discover(), 0x0100), seconds(1));
    EXPECT_EQ(waited(discover(), 0x0b00), seconds(11));
}

TEST(Election, TakesTheTimeFromT1ToT2OffWhenAClientRebinds) {
    World world;  // at most 4000 s: T1 at 2000, T2 at 3500
    EXPECT_EQ(waited(extending("192.0.2.10"), 1499, world), seconds(0));
    EXPECT_EQ(waited(extending("192.0.2.10"), 1511, world), seconds(11));
    EXPECT_EQ(waited(init_reboot("192.0.2.10"), 1511, world), seconds(1511));
    EXPECT_EQ(waited(informing("192.0.2.10"), 1511, world), seconds(1511));
    world.subnet().renewal_times = {4, 6, false, 0.5, 0.875};
    EXPECT_EQ(waited(extending("192.0.2.10"), 13, world), seconds(11));
}

}  // namespace
}  // namespace leasehold
