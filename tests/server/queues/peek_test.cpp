#include "server/queues/peek.h"

#include <gtest/gtest.h>

#include "tests/server/lab.h"
#include "tests/server/lab6.h"

namespace leasehold {
namespace {

Peek peek(const Packet4& packet) { return peek4(encode(packet, 1472)); }

TEST(Peek, ReadsHowFarADhcp6ClientHasCome) {
    using enum MessageType6;
    const auto peek_at = [](const Packet6& packet) { return peek6(datagram(packet).wire); };
    for (const auto type : {Renew, Release, Decline}) {
        EXPECT_EQ(peek_at(message6(type)).stage, ClientStage::Bound);
        EXPECT_EQ(peek_at(message6(type)).ends_lease, type != Renew);
    }
    for (const auto type : {Request, Confirm, Rebind}) {
        EXPECT_EQ(peek_at(message6(type)).stage, ClientStage::Requesting);
    }
    Packet6 again = solicit();
    again.options.set(option6::kElapsedTime, {0x01, 0x2c});
    EXPECT_EQ(peek_at(again).stage, ClientStage::Selecting);
    EXPECT_EQ(peek_at(again).elapsed_s, 3);
}

TEST(Peek, TellsADhcp6ClientsWishForAnAddressFromItsWishForAPrefix) {
    const auto subject = [](MessageType6 type, std::uint16_t association) {
        Packet6 packet = message6(type);
        packet.options.set(association, Bytes(12));
        return peek6(datagram(packet).wire).subject;
    };
    using enum MessageType6;
    EXPECT_NE(subject(Solicit, option6::kIaNa), subject(Solicit, option6::kIaPd));
    EXPECT_EQ(subject(Solicit, option6::kIaPd), subject(Request, option6::kIaPd));
}

TEST(Peek, ReadsTheTypeAndHowFarTheClientHasCome) {
    using enum MessageType4;
    for (const auto type : {Request, Decline, Release}) {
        const Peek seen = peek(configured(message(type), "192.0.2.10"));
        EXPECT_EQ(seen.stage, ClientStage::Bound) << name_of(type);
        EXPECT_EQ(seen.ends_lease, type != Request) << name_of(type);
    }
    EXPECT_EQ(peek(message(Request)).stage, ClientStage::Requesting);
    EXPECT_EQ(peek(informing("192.0.2.10")).stage, ClientStage::Requesting);
    EXPECT_EQ(peek(discover()).stage, ClientStage::Selecting);
    EXPECT_EQ(peek(discover()).type, 1);
    EXPECT_TRUE(peek(discover()).client_is_certain);
}

TEST(Peek, ReadsTheRelay) {
    EXPECT_EQ(peek(discover()).relay, 0U);
    EXPECT_EQ(peek(relayed(discover(), "192.0.2.254")).relay, ip("192.0.2.254").number());
}

TEST(Peek, OneClientIsOneWhateverItSays) {
    const Packet4 named = with(selecting("192.0.2.10"), option4::kClientIdentifier, hex("00aa"));
    EXPECT_EQ(peek(discover()).hwaddr, peek(named).hwaddr);
    EXPECT_NE(peek(discover(1)).hwaddr, peek(discover(2)).hwaddr);
}

// RFC 4390 §2.1: InfiniBand clients send no chaddr, only option 61.
TEST(Peek, ClientsWithoutHardwareAddressAreToldApartByTheirIdentifier) {
    const auto infiniband = [](std::string_view id) {
        Packet4 packet = with(discover(), option4::kClientIdentifier, hex(id));
        packet.htype = 32;
        packet.hlen = 0;
        return peek(packet);
    };
    EXPECT_FALSE(infiniband("00aa").hwaddr);
    EXPECT_NE(infiniband("00aa").client_id, infiniband("00bb").client_id);
    EXPECT_EQ(infiniband("00aa"), infiniband("00aa"));
}

TEST(Peek, WhatIsNoDhcpIsNobodysAndStandsInAnyBatch) {
    Bytes wire = encode(discover(), 1472);
    wire[2] = 17;  // hlen
    for (const Bytes& none : {Bytes(), Bytes(239), Bytes(300), wire}) {
        Peek nobody;
        nobody.client_is_certain = true;
        nobody.message_hash = peek4(none).message_hash;
        EXPECT_EQ(peek4(none), nobody);
    }
    ASSERT_FALSE(decode4(wire));
}

TEST(Peek, OverloadedMessageStandsAlone) {
    EXPECT_FALSE(peek4([] {
                     Bytes wire = encode(discover(), 1472);
                     wire.resize(240);
                     const Bytes options = hex("350101340103ff");
                     wire.insert(wire.end(), options.begin(), options.end());
                     return wire;
                 }())
                     .client_is_certain);
}

TEST(Peek, OptionThatRunsOverTheEndIsNoHarm) {
    Bytes wire = encode(discover(), 1472);
    wire.resize(240);
    wire.push_back(61);
    EXPECT_TRUE(peek4(wire).client_is_certain);
    wire.push_back(200);
    EXPECT_TRUE(peek4(wire).client_is_certain);
}

}  // namespace
}  // namespace leasehold
