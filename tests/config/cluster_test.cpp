#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::errors;
using config_test::loaded;
using config_test::notes;

std::string cluster(const std::string& keywords) {
    return "Dhcp4: { cluster: { " + keywords + " } }\n";
}

Ip ip(std::string_view text) { return Ip::from_text(text).value(); }

TEST(ConfigCluster, NeedsNothing) {
    const ClusterConfig standard = loaded("Dhcp4: {}").cluster;
    EXPECT_EQ(standard, ClusterConfig{});
    EXPECT_EQ(standard.port, 7946);
    EXPECT_EQ(loaded(cluster("")).cluster, standard);
}

TEST(ConfigCluster, ReadsEveryKeyword) {
    ClusterConfig expected;
    expected.address = ip("198.51.100.1");
    expected.port = 7000;
    expected.key = to_bytes(as_bytes("a key that people type"));
    expected.seeds = {{ip("198.51.100.2"), 7000}};
    expected.heartbeat_delay_ms = 500;
    expected.max_response_delay_ms = 2000;
    expected.max_ack_delay_ms = 5000;
    expected.weight = 50;
    expected.replaces_dead = true;
    EXPECT_EQ(
        loaded(
            cluster(
                "address: 198.51.100.1, port: 7000, key: a key that people type, "
                "seeds: [198.51.100.2], heartbeat-delay: 500, "
                "max-response-delay: 2000, max-ack-delay: 5000, weight: 50, replaces-dead: true"))
            .cluster,
        expected);
    EXPECT_EQ(loaded(R"({"Dhcp4": {"cluster": {"address": "198.51.100.1", "port": 7000,
                         "key": "a key that people type", "seeds": ["198.51.100.2"],
                         "heartbeat-delay": 500, "max-response-delay": 2000,
                         "max-ack-delay": 5000, "weight": 50, "replaces-dead": true}}})")
                  .cluster,
              expected);
}

TEST(ConfigCluster, ReadsSharedAddresses) {
    const auto network = [](std::string_view text) { return Prefix::from_text(text).value(); };
    const std::vector<SharedAddress> expected{
        {ip("192.0.2.67")},
        {ip("192.0.2.68"), std::nullopt, std::nullopt, "eth1"},
        {ip("198.51.100.67"), network("198.51.100.0/24"), ip("198.51.100.1"), "lan"},
        {ip("2001:db8::67"), network("2001:db8::/64"), ip("fe80::1")}};
    EXPECT_EQ(loaded(cluster("shared-addresses: [192.0.2.67, ' 192.0.2.68/32  dev eth1 ', "
                             "198.51.100.67/24 via 198.51.100.1 dev lan, "
                             "'2001:db8::67/64 via fe80::1']"))
                  .cluster.shared_addresses,
              expected);
}

TEST(ConfigCluster, NamesWhatIsWrongWithASharedAddress) {
    const std::pair<const char*, const char*> mistakes[] = {
        {"''", "expected an address first"},
        {"eth0/192.0.2.67", "expected an address first"},
        {"127.0.0.1", "neither loopback nor link-local"},
        {"'fe80::67'", "neither loopback nor link-local"},
        {"224.0.0.18", "a unicast address"},
        {"192.0.2.0/24", "the address of a host"},
        {"192.0.2.67/33", "a prefix length from 1 to 32"},
        {"192.0.2.67/255.255.255.0", "a prefix length from 1 to 32"},
        {"192.0.2.67 eth0", "only 'dev INTERFACE'"},
        {"192.0.2.67 dev", "only 'dev INTERFACE'"},
        {"192.0.2.67 via 192.0.2.1", "whose network contains the gateway"},
        {"'192.0.2.67/24 via 2001:db8::1'", "of the same family"},
        {"192.0.2.67, 192.0.2.67/24", "appears a second time"},
        {"192.0.2.9", "is cluster.address too"}};
    for (const auto& [entry, message] : mistakes) {
        const std::string said =
            errors(cluster("address: 192.0.2.9, shared-addresses: [" + std::string(entry) + "]"));
        EXPECT_TRUE(said.contains(message)) << entry << ": " << said;
    }
}

TEST(ConfigCluster, TakesThePreviousKeyToo) {
    const ClusterConfig cluster =
        loaded(
            "Dhcp4: {cluster: {key: the new secret of us, previous-key: the old secret of us}}\n")
            .cluster;
    EXPECT_EQ(to_string(cluster.key), "the new secret of us");
    EXPECT_EQ(to_string(cluster.previous_key), "the old secret of us");
    EXPECT_NE(
        errors("Dhcp4: {cluster: {previous-key: the old secret of us}}\n").find("needs 'key'"),
        std::string::npos);
}

TEST(ConfigCluster, TakesAKeyAsHexadecimalOrAsText) {
    const auto key = [](const std::string& text) {
        return loaded(cluster("key: \"" + text + "\"")).cluster.key;
    };
    EXPECT_EQ(key("000102030405060708090a0b0c0d0e0F"),
              from_hex("000102030405060708090a0b0c0d0e0f").value());
    // Too short for hexadecimal, long enough as it stands.
    EXPECT_EQ(key("0123456789abcdef"), to_bytes(as_bytes("0123456789abcdef")));
    EXPECT_EQ(key("sixteen letters!"), to_bytes(as_bytes("sixteen letters!")));
    EXPECT_EQ(key(""), Bytes{});
}

TEST(ConfigCluster, NeverRepeatsAKey) {
    EXPECT_EQ(errors(cluster("key: squeamish")),
              "test.conf:1: Dhcp4/cluster/key: expected at least 16 octets (32 hexadecimal "
              "digits), got 9\n");
    EXPECT_EQ(errors(R"({"Dhcp4": {"cluster": {"key": 2718281828459045}}})"),
              "test.conf:1: Dhcp4/cluster/key: expected a text, got something else\n");
}

TEST(ConfigCluster, ReadsSeedsWithAndWithoutAPort) {
    const std::vector<ClusterSeed> seeds =
        loaded(cluster("port: 7000, seeds: [192.0.2.1, \"192.0.2.2:1\", \"2001:db8::1\", "
                       "\"[2001:db8::2]\", \"[2001:db8::3]:65535\"]"))
            .cluster.seeds;
    EXPECT_EQ(seeds, (std::vector<ClusterSeed>{{ip("192.0.2.1"), 7000},
                                               {ip("192.0.2.2"), 1},
                                               {ip("2001:db8::1"), 7000},
                                               {ip("2001:db8::2"), 7000},
                                               {ip("2001:db8::3"), 65535}}));
}

TEST(ConfigCluster, RefusesWhatIsNoSeed) {
    for (const std::string seed :
         {"", "db.example.com", "192.0.2.1:", "192.0.2.1:0", "192.0.2.1:65536", "192.0.2.1:x", ":1",
          "[192.0.2.1]:1", "[2001:db8::1", "[2001:db8::1]7946", "[]:1", "0.0.0.0"}) {
        EXPECT_EQ(errors(cluster("seeds: [\"" + seed + "\"]")),
                  "test.conf:1: Dhcp4/cluster/seeds[0]: expected an address and perhaps a port, "
                  "such as 192.0.2.1:7946 or [2001:db8::1]:7946, got '" +
                      seed + "'\n");
    }
}

TEST(ConfigCluster, TellsWhatIsOutOfRangeOrUnknown) {
    EXPECT_EQ(errors(cluster("address: 0.0.0.0")),
              "test.conf:1: Dhcp4/cluster/address: expected an address of this host that the other "
              "frontends reach, got '0.0.0.0'; without it the first address served is taken\n");
    EXPECT_EQ(errors(cluster("port: 0")),
              "test.conf:1: Dhcp4/cluster/port: expected an integer from 1 to 65535, got 0\n");
    EXPECT_EQ(errors(cluster("heartbeat-delay: 10")),
              "test.conf:1: Dhcp4/cluster/heartbeat-delay: expected an integer from 50 to 60000, "
              "got 10\n");
    EXPECT_EQ(errors(cluster("weight: 0")),
              "test.conf:1: Dhcp4/cluster/weight: expected an integer from 1 to 1000, got 0\n");
    EXPECT_EQ(errors(cluster("heartbeat-delay: 4000")),
              "test.conf:1: Dhcp4/cluster: expected at least heartbeat-delay, which is 4000, got "
              "3000\n");
    EXPECT_EQ(errors(cluster("seed: []")),
              "test.conf:1: Dhcp4/cluster: unknown keyword in cluster at column 21; did you mean "
              "'seeds'?\n");
    EXPECT_EQ(errors("Dhcp4: { clutser: {} }"),
              "test.conf:1: Dhcp4/clutser: unknown keyword in Dhcp4; did you mean 'cluster'?\n");
}

TEST(ConfigCluster, KnowsWhomRelaysSendTo) {
    const auto sends_to_all = [](const std::string& global, const std::string& inner) {
        const config_test::Settings config = loaded("Dhcp4: { " + global +
                                                    "subnet4: [ { id: 1, subnet: "
                                                    "192.0.2.0/24" +
                                                    inner + " } ] }");
        return config.subnets.at(0).relay_sends_to_all;
    };
    EXPECT_TRUE(sends_to_all("", ""));
    EXPECT_FALSE(sends_to_all("relay-sends-to: one, ", ""));
    EXPECT_FALSE(sends_to_all("", ", relay-sends-to: one"));
    EXPECT_TRUE(sends_to_all("relay-sends-to: one, ", ", relay-sends-to: all"));
    EXPECT_EQ(errors("Dhcp4: { relay-sends-to: two }"),
              "test.conf:1: Dhcp4/relay-sends-to: expected one of auto, all, one, got two\n");
}

}  // namespace
}  // namespace leasehold
