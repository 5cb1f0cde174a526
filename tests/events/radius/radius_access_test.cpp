#include "events/radius/radius_access.h"

#include <gtest/gtest.h>

#include "config/load.h"
#include "domain/v4/engine4.h"
#include "events/radius/radius_names.h"

namespace leasehold {
namespace {

Verdict verdict_of_accept(const RadiusAttributes& attributes, Family family = Family::V4) {
    return read_access_answer({RadiusCode::AccessAccept, attributes}, family, {}).verdict;
}

/// The id of the subnet that serves a client behind the relay 10.1.0.1; 0: none does.
std::uint32_t subnet_after_accept(const RadiusAttributes& attributes, bool reselects) {
    const std::string flag = reselects ? "true" : "false";
    const LoadedConfig loaded = parse_config(R"(Dhcp4:
  lease-database: {type: memfile, persist: false}
  subnet4:
    - {id: 1, subnet: 10.1.0.0/24, relay: {ip-addresses: [10.1.0.1]},
       pools: [{pool: 10.1.0.128/25, client-classes: [plain]}]}
    - {id: 2, subnet: 10.2.0.0/24, relay: {ip-addresses: [10.1.0.1]},
       pools: [{pool: 10.2.0.128/25, client-classes: [gold]}]}
    - {id: 3, subnet: 10.3.0.0/24, pools: [{pool: 10.3.0.128/25, client-classes: [far]}]}
  hooks-libraries:
    - library: libdhcp_radius.so
      parameters:
        access: {servers: [{name: 192.0.2.18, secret: sesame}]}
        reselect-subnet-pool: )" + flag +
                                                 "\n        reselect-subnet-address: " + flag,
                                             "file");
    Packet4 packet;
    packet.op = kBootRequest;
    packet.hlen = 6;
    packet.chaddr[5] = 1;
    packet.giaddr = Ip::v4(0x0a010001);
    packet.options.set_u8(option4::kMessageType, 1);
    const auto verdict = std::make_shared<const Verdict>(verdict_of_accept(attributes));
    const Subnet* subnet =
        read_request4(packet, {}, *loaded.configs.v4, {}, false, nullptr, verdict).value().subnet;
    return subnet == nullptr ? 0 : subnet->id;
}

RadiusAttribute framed_pool(std::string_view name) {
    return {radius::kFramedPool, to_bytes(as_bytes(name))};
}

TEST(RadiusAccess, ReselectsTheSubnetByPoolOnTheLinkAndByAddressAnywhere) {
    const RadiusAttribute far_address{radius::kFramedIpAddress, {10, 3, 0, 9}};
    EXPECT_EQ(subnet_after_accept({framed_pool("gold"), far_address}, false), 1U);
    EXPECT_EQ(subnet_after_accept({framed_pool("gold"), far_address}, true), 2U);
    EXPECT_EQ(subnet_after_accept({framed_pool("plain")}, true), 1U);
    EXPECT_EQ(subnet_after_accept({framed_pool("far")}, true), 0U);
    EXPECT_EQ(subnet_after_accept({far_address}, true), 3U);
}

TEST(RadiusAccess, LeavesTheChoiceToThePoolsForTheSpecialAddresses) {
    for (const Bytes& address : {Bytes(4, 0), Bytes(4, 255), Bytes{255, 255, 255, 254}}) {
        EXPECT_EQ(verdict_of_accept({{radius::kFramedIpAddress, address}}),
                  Verdict::blank(Authority::Radius));
    }
}

TEST(RadiusAccess, TakesAnAcceptWithAnInvalidAttributeForAReject) {
    EXPECT_TRUE(verdict_of_accept({{radius::kFramedIpAddress, {10, 0, 0}}}).drop);
    EXPECT_TRUE(verdict_of_accept({framed_pool("a\x1b[2J")}).drop);
    const RadiusAttribute short_prefix{radius::kDelegatedIpv6Prefix, {0, 64, 0x20}};
    EXPECT_TRUE(verdict_of_accept({short_prefix}, Family::V6).drop);
    EXPECT_FALSE(verdict_of_accept({short_prefix}, Family::V4).drop);
}

TEST(RadiusAccess, SpellsIdentifiersAsKeaDoes) {
    const auto name_of_id = [](const RadiusSettings& settings, IdentifierType type, const char* hex,
                               Family family = Family::V4) {
        return radius_name_of({type, from_hex(hex).value()}, family, settings);
    };
    const RadiusSettings usual, plain{.canonical_mac_address = true,
                                      .pops_zeros = true,
                                      .prefers_text = true,
                                      .extracts_duid = false};
    using enum IdentifierType;
    EXPECT_EQ(name_of_id(usual, HwAddress, "0AB1"), "0a:b1");
    EXPECT_EQ(name_of_id(plain, HwAddress, "4142"), "41-42");
    EXPECT_EQ(name_of_id(usual, ClientId, "ff00000001000301"), "00:03:01");
    EXPECT_EQ(name_of_id(plain, ClientId, "ff00000001000301"), "ff:00:00:00:01:00:03:01");
    EXPECT_EQ(name_of_id(usual, ClientId, "007063"), "00:70:63");
    EXPECT_EQ(name_of_id(plain, ClientId, "007063"), "pc");
    EXPECT_EQ(name_of_id(plain, Duid, "00007063", Family::V6), "pc");
    EXPECT_EQ(name_of_id(plain, Duid, "00037063", Family::V6), "00:03:70:63");
}

}  // namespace
}  // namespace leasehold
