// pools and pd-pools of DHCPv6.
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::errors;
using config_test::loaded6;

Ip ip(const char* text) { return Ip::from_text(text).value(); }

/// A subnet on line 2, with these pools.
std::string with_pools(const std::string& addresses, const std::string& prefixes) {
    return "Dhcp6: { subnet6: [\n{ id: 1, subnet: '2001:db8:1::/64', pools: [" + addresses +
           "], pd-pools: [" + prefixes + "] } ] }\n";
}

std::string delegation(const std::string& prefix, int length, int delegated,
                       const std::string& more = "") {
    return "{prefix: '" + prefix + "', prefix-len: " + std::to_string(length) +
           ", delegated-len: " + std::to_string(delegated) + more + "}";
}

/// What is wrong with one of pd-pools, without its place.
std::string refused(const std::string& prefixes) {
    std::string said = errors(with_pools("", prefixes));
    const std::string place = "test.conf:2: Dhcp6/subnet6[0]/pd-pools[0]";
    return said.starts_with(place) ? said.substr(place.size()) : said;
}

TEST(ConfigPools6, ReadsAddressesAndPrefixes) {
    const Subnet subnet =
        loaded6(with_pools("{pool: '2001:db8:1::10 - 2001:db8:1::20', pool-id: 4}",
                           delegation("2001:db8:200::", 40, 56) + ", " +
                               delegation("2001:db8:100::", 48, 48, ", pool-id: 5")))
            .subnets.at(0);
    ASSERT_EQ(subnet.pools.size(), 1U);
    EXPECT_EQ(subnet.pools[0].range, (IpRange{ip("2001:db8:1::10"), ip("2001:db8:1::20")}));
    EXPECT_EQ(subnet.pools[0].pool_id, 4U);
    EXPECT_EQ(subnet.pools[0].delegated_length, 0);
    ASSERT_EQ(subnet.pd_pools.size(), 2U);
    EXPECT_EQ(subnet.pd_pools[0].pool_id, 5U);
    EXPECT_EQ(subnet.pd_pools[0].size(), 1U);
    EXPECT_EQ(subnet.pd_pools[1].size(), 65536U);
    EXPECT_EQ(subnet.pd_pools[1].at(1), ip("2001:db8:200:100::"));
    EXPECT_EQ(subnet.pd_pools[1].range.last, ip("2001:db8:2ff:ffff:ffff:ffff:ffff:ffff"));
}

TEST(ConfigPools6, ReadsWhatRoutersLeaveOut) {
    const auto excluded = [](const std::string& more) {
        return loaded6(with_pools("", delegation("2001:db8:100::", 40, 56, more)))
            .subnets.at(0)
            .pd_pools.at(0)
            .excluded;
    };
    EXPECT_EQ(excluded(", excluded-prefix: '2001:db8:100:1::', excluded-prefix-len: 64"),
              Prefix::from_text("2001:db8:100:1::/64").value());
    EXPECT_EQ(excluded(", excluded-prefix: '2001:db8:100:1::cafe', excluded-prefix-len: 64"),
              excluded(", excluded-prefix: '2001:db8:100:1::', excluded-prefix-len: 64"));
    EXPECT_EQ(excluded(", excluded-prefix: '::', excluded-prefix-len: 0"), std::nullopt);
}

TEST(ConfigPools6, RefusesPrefixesThatCannotBeDelegated) {
    EXPECT_EQ(refused("{}"),
              ": a pool of prefixes needs 'prefix'\n"
              "test.conf:2: Dhcp6/subnet6[0]/pd-pools[0]: a pool of prefixes needs 'prefix-len'\n"
              "test.conf:2: Dhcp6/subnet6[0]/pd-pools[0]: a pool of prefixes needs "
              "'delegated-len'\n");
    EXPECT_EQ(refused(delegation("2001:db8:100::", 56, 48)),
              "/delegated-len: expected at least prefix-len, which is 56, got 48\n");
    EXPECT_EQ(
        refused(delegation("2001:db8:100::1", 56, 64)),
        "/prefix: '2001:db8:100::1' has bits set beyond prefix-len, which is 56; did you mean "
        "2001:db8:100::?\n");
    EXPECT_EQ(refused(delegation("2001:db8:100::/48", 48, 56)),
              "/prefix: expected an IPv6 address, got '2001:db8:100::/48'; the length goes into "
              "'prefix-len'\n");
    EXPECT_EQ(refused(delegation("10.0.0.0", 8, 24)),
              "/prefix: expected an IPv6 prefix, got '10.0.0.0'\n");
    EXPECT_EQ(refused(delegation("2001:db8:100::", 56, 129)),
              "/delegated-len: expected an integer from 1 to 128, got 129\n");
    const auto excluding = [](const std::string& prefix, int length) {
        return refused(delegation(
            "2001:db8:100::", 40, 56,
            ", excluded-prefix: '" + prefix + "', excluded-prefix-len: " + std::to_string(length)));
    };
    EXPECT_EQ(excluding("2001:db8:100::", 56),
              "/excluded-prefix-len: expected more than delegated-len, which is 56, got 56\n");
    EXPECT_EQ(excluding("2001:db8:200::", 64),
              "/excluded-prefix: '2001:db8:200::' is not inside the pool 2001:db8:100::/40\n");
    EXPECT_EQ(refused(delegation("2001:db8:100::", 40, 56, ", excluded-prefix-len: 64")),
              ": 'excluded-prefix' and 'excluded-prefix-len' go together: give both\n");
}

TEST(ConfigPools6, RefusesPoolsThatOverlapInASubnet) {
    const std::string path = "test.conf:2: Dhcp6/subnet6[0]/";
    EXPECT_EQ(
        errors(with_pools(
            "{pool: '2001:db8:1::/80'}, {pool: '2001:db8:1::5 - 2001:db8:1::6'}, "
            "{pool: '2001:db8:2::/80'}",
            delegation("2001:db8:100::", 40, 56) + ", " + delegation("2001:db8:100::", 48, 56))),
        path + "pools[2]/pool: '2001:db8:2::/80' is not inside the subnet 2001:db8:1::/64\n" +
            path + "pools[1]/pool: overlaps the pool at test.conf:2\n" + path +
            "pd-pools[1]/prefix: overlaps the pool at test.conf:2\n");
}

/// Two subnets, on lines 2 and 3, with one of pd-pools each.
std::string two_subnets(const std::string& first, const std::string& second) {
    return "Dhcp6: { subnet6: [\n{ id: 1, subnet: '2001:db8:1::/64', pd-pools: [" + first +
           "] },\n{ id: 2, subnet: '2001:db8:2::/64', pd-pools: [" + second + "] } ] }\n";
}

// A lease is known by where its address or prefix begins. Prefixes of two lengths could be leased
// to two clients, and yet have addresses in common.
TEST(ConfigPools6, GivesNoAddressInTwoSizes) {
    EXPECT_EQ(errors(two_subnets(delegation("2001:db8:100::", 40, 56),
                                 delegation("2001:db8:180::", 48, 64))),
              "test.conf:3: Dhcp6/subnet6[1]/pd-pools[0]/prefix: overlaps the pool at test.conf:2, "
              "which gives prefixes of length 56 where this one gives prefixes of length 64: two "
              "clients could have the same addresses\n");
    loaded6(
        two_subnets(delegation("2001:db8:100::", 40, 56), delegation("2001:db8:180::", 48, 56)));
    EXPECT_EQ(errors(with_pools("{pool: '2001:db8:1::/80'}", delegation("2001:db8:1::", 48, 64))),
              "test.conf:2: Dhcp6/subnet6[0]/pd-pools[0]/prefix: overlaps the pool at test.conf:2, "
              "which gives addresses where this one gives prefixes of length 64: two clients could "
              "have the same addresses\n");
}

// RFC 6603: the link to a router is a part of the router's own prefix.
TEST(ConfigPools6, TheLinkToARouterMayHaveItsAddressesOutOfThePrefix) {
    const auto pools = [](const std::string& addresses) {
        return with_pools("{pool: '" + addresses + "'}",
                          delegation("2001:db8:1::", 48, 56,
                                     ", excluded-prefix: '2001:db8:1::', excluded-prefix-len: 64"));
    };
    loaded6(pools("2001:db8:1::/80"));
    const std::string other =
        "Dhcp6: { subnet6: [\n{ id: 1, subnet: '2001:db8:1:101::/64', pools: "
        "[{pool: '2001:db8:1:101::/80'}], pd-pools: [" +
        delegation("2001:db8:1::", 48, 56,
                   ", excluded-prefix: '2001:db8:1::', "
                   "excluded-prefix-len: 64") +
        "] } ] }\n";
    EXPECT_NE(errors(other).find("two clients could have the same addresses"), std::string::npos);
}

TEST(ConfigPools6, LargePoolsCostNothing) {
    const Subnet subnet =
        loaded6(with_pools("{pool: '2001:db8:1::/64'}", delegation("2001:db8:8000::", 33, 64)))
            .subnets.at(0);
    EXPECT_EQ(subnet.pools.at(0).size(), 0xffffffffffffffffU);
    EXPECT_EQ(subnet.pd_pools.at(0).size(), std::uint64_t{1} << 31U);
}

}  // namespace
}  // namespace leasehold
