#include "config/objects/mistakes.h"
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::parse;
using config_test::texts;

const char* const kText =
    "Dhcp4:\n"
    "  option-data: [{name: routers, data: 198.51.100.1}]\n"
    "  subnet4:\n"
    "  - {id: 1, subnet: 192.0.2.0/24, pools: [{pool: 192.0.2.0/24}],\n"
    "     option-data: [{name: routers, data: '192.0.2.1, 192.0.2.2'}]}\n"
    "  - {id: 2, subnet: 198.51.100.0/24, pools: [{pool: 198.51.100.0/24}]}\n"
    "  - {id: 3, subnet: 203.0.113.0/24, pools: [{pool: 203.0.113.0/25}]}\n";

Ip ip(const char* text) { return Ip::from_text(text).value(); }

// Routers of a subnet and of the server, and this host: a client that is given one of these takes
// the network down.
TEST(ConfigUsedAddresses, AreOfferedToNobody) {
    HostFacts host;
    host.own_addresses = [] { return std::vector<Ip>{ip("203.0.113.5"), ip("203.0.113.200")}; };
    const config_test::Parsed loaded = parse(kText, {}, {}, host);
    ASSERT_NE(loaded.config, nullptr) << texts(loaded.errors);
    const auto& subnets = loaded.config->subnets;
    EXPECT_TRUE(subnets[0].reserved.contains(ip("192.0.2.1")));
    EXPECT_TRUE(subnets[0].reserved.contains(ip("192.0.2.2")));
    EXPECT_FALSE(subnets[0].reserved.contains(ip("192.0.2.3")));
    EXPECT_TRUE(subnets[1].reserved.contains(ip("198.51.100.1")));
    EXPECT_TRUE(subnets[2].reserved.contains(ip("203.0.113.5")));
    EXPECT_FALSE(subnets[2].reserved.contains(ip("203.0.113.200"))) << "it is in no pool";
    const std::string notes = texts(loaded.notes);
    EXPECT_NE(notes.find("a pool of subnet 1 has 192.0.2.1, which is the router's address: a "
                         "client gets it only by a reservation"),
              std::string::npos)
        << notes;
    EXPECT_NE(notes.find("203.0.113.5, which is this host's own address"), std::string::npos);
}

TEST(ConfigUsedAddresses, AreFoundWhereverTheFileNamesAHost) {
    const config_test::Parsed loaded = parse(R"(Dhcp4:
  lease-database: {type: postgresql, host: 192.0.2.10, name: leases, user: me}
  event-subscribers: [{name: all, url: "http://192.0.2.11:8080/leases"}]
  client-classes: [{name: phones, next-server: 192.0.2.12,
                    option-data: [{name: tftp-server-name, data: 192.0.2.13}]}]
  subnet4:
  - id: 1
    subnet: 192.0.2.0/24
    relay: {ip-addresses: [192.0.2.14]}
    pools: [{pool: 192.0.2.10 - 192.0.2.30,
             option-data: [{code: 42, csv-format: false, data: C000020F}]}]
    option-data: [{name: classless-static-route, data: 192.0.2.20/30 - 192.0.2.16}]
    user-context: {note: 192.0.2.21}
    reservations: [{hw-address: "02:00:00:00:00:01", ip-address: 192.0.2.22,
                    boot-file-name: "http://192.0.2.17/boot"}]
  - {id: 2, subnet: 198.51.100.0/24, option-data: [{name: domain-name-servers, data: 192.0.2.18}]}
)");
    ASSERT_NE(loaded.config, nullptr) << texts(loaded.errors);
    std::vector<Ip> used, expected;
    for (const auto& [address, user] : loaded.config->subnets[0].used) used.push_back(address);
    for (unsigned i = 0; i <= 8; ++i) expected.push_back(ip("192.0.2.10").plus(i));
    EXPECT_EQ(used, expected);
    EXPECT_EQ(loaded.config->subnets[0].used.at(ip("192.0.2.16")), AddressUser::Router);
}

TEST(ConfigUsedAddresses, PoolsLoseTheEndsOfTheirSubnetUnlessItIsPointToPoint) {
    const config_test::Parsed loaded = parse(
        "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/29, pools: [{pool: 192.0.2.0/29}]},\n"
        "                  {id: 2, subnet: 192.0.2.8/31, pools: [{pool: 192.0.2.8/31}]}]}\n");
    ASSERT_NE(loaded.config, nullptr) << texts(loaded.errors);
    EXPECT_EQ(loaded.config->subnets[0].pools[0].range,
              (IpRange{ip("192.0.2.1"), ip("192.0.2.6")}));
    EXPECT_EQ(loaded.config->subnets[1].pools[0].range,
              (IpRange{ip("192.0.2.8"), ip("192.0.2.9")}));
}

TEST(ConfigUsedAddresses, AnUnusableReservationIsReportedButLoads) {
    const config_test::Parsed loaded = parse(
        "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/29, reservations: [\n"
        "  {hw-address: '02:00:00:00:00:01', ip-address: 192.0.2.7}]}]}\n");
    ASSERT_NE(loaded.config, nullptr) << texts(loaded.errors);
    EXPECT_TRUE(texts(loaded.notes).contains("192.0.2.7 is the broadcast address of 192.0.2.0/29"))
        << texts(loaded.notes);
}

TEST(ConfigUsedAddresses, AnUnusableReservationIsNotReportedTwice) {
    const LoadedConfig loaded = parse_config(
        "Dhcp6: {subnet6: [{id: 1, subnet: 'fd00::/64', reservations: [\n"
        "  {duid: '02:00:00:00:00:01', ip-addresses: ['fd00::']}]}]}\n",
        "site.yaml");
    ASSERT_TRUE(loaded.errors.empty()) << texts(loaded.errors);
    EXPECT_TRUE(likely_mistakes(loaded.configs).empty());
    EXPECT_EQ(likely_mistakes(loaded.configs, /*repeats_notes=*/true).size(), 1U);
}

TEST(ConfigUsedAddresses, SubnetsOfOnePrefixHaveTheirOwnPingSettings) {
    const config_test::Parsed loaded = parse(R"(Dhcp4:
  subnet4:
  - {id: 1, subnet: 192.0.2.1/24, user-context: {ping-check: {enable-ping-check: false}}}
  - {id: 2, subnet: 192.0.2.2/24}
)");
    ASSERT_NE(loaded.config, nullptr) << texts(loaded.errors);
    EXPECT_FALSE(loaded.config->subnets[0].ping_check.enabled);
    EXPECT_TRUE(loaded.config->subnets[1].ping_check.enabled);
}

}  // namespace
}  // namespace leasehold
