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
    EXPECT_NE(notes.find("a pool of subnet 1 has 192.0.2.1, which is the router's address: this "
                         "frontend gives it to nobody. Leave it out"),
              std::string::npos)
        << notes;
    EXPECT_NE(notes.find("203.0.113.5, which is this host's own address"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
