#include "store/registry/configured_pool.h"

#include <gtest/gtest.h>

#include <limits>

namespace leasehold {
namespace {

Ip ip(std::string_view text) { return Ip::from_text(text).value(); }

TEST(ConfiguredPools, AreAllPoolsOfAllSubnets) {
    Config config;
    config.subnets.resize(3);
    config.subnets[0].id = 1;
    config.subnets[0].prefix = {ip("192.0.2.0"), 24};
    config.subnets[0].pools = {{{ip("192.0.2.1"), ip("192.0.2.1")}, 0, {}},
                               {{ip("192.0.2.10"), ip("192.0.2.29")}, 7, {}}};
    config.subnets[1].id = 2;  // without pools
    config.subnets[2].id = 9;
    config.subnets[2].prefix = {ip("10.0.0.0"), 8};
    config.subnets[2].pools = {{{ip("10.0.0.0"), ip("10.255.255.255")}, 0, {}}};

    const Prefix first = config.subnets[0].prefix, third = config.subnets[2].prefix;
    const auto pool = [](std::uint32_t subnet, const Prefix& prefix, std::uint32_t id,
                         std::string_view from, std::string_view to, std::uint64_t addresses) {
        return ConfiguredPool{LeaseKind::V4,      subnet, prefix,   "", id,
                              {ip(from), ip(to)}, 32,     addresses};
    };
    EXPECT_EQ(
        configured_pools(config),
        (std::vector<ConfiguredPool>{pool(1, first, 0, "192.0.2.1", "192.0.2.1", 1),
                                     pool(1, first, 7, "192.0.2.10", "192.0.2.29", 20),
                                     pool(9, third, 0, "10.0.0.0", "10.255.255.255", 16777216)}));
}

TEST(ConfiguredPools, OfIpv6AreOfAddressesAndOfPrefixes) {
    Config config;
    config.family = Family::V6;
    config.subnets.resize(1);
    Subnet& subnet = config.subnets[0];
    subnet.id = 1;
    subnet.prefix = {ip("2001:db8::"), 32};
    subnet.pools = {{{ip("2001:db8::"), ip("2001:db8::ffff:ffff:ffff:ffff")}, 3, {}}};
    subnet.pd_pools = {
        {{ip("2001:db8:100::"), ip("2001:db8:1ff:ffff:ffff:ffff:ffff:ffff")}, 4, {}}};
    subnet.pd_pools[0].delegated_length = 56;
    subnet.network = 0;
    config.shared_networks = {{"homes", {1}}};
    const ConfiguredPool addresses = {LeaseKind::Na,
                                      1,
                                      subnet.prefix,
                                      "homes",
                                      3,
                                      subnet.pools[0].range,
                                      128,
                                      std::numeric_limits<std::uint64_t>::max()};
    const ConfiguredPool prefixes = {LeaseKind::Pd,
                                     1,
                                     subnet.prefix,
                                     "homes",
                                     4,
                                     {ip("2001:db8:100::"), ip("2001:db8:1ff:ff00::")},
                                     56,
                                     65536};
    EXPECT_EQ(configured_pools(config), (std::vector{addresses, prefixes}));
}

}  // namespace
}  // namespace leasehold
