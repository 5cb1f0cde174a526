// What Dhcp6 says otherwise than Dhcp4, and how the two stand in one file.
#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using config_test::errors;
using config_test::loaded6;
using config_test::notes;
using config_test::parse;
using config_test::texts;

Ip ip(const char* text) { return Ip::from_text(text).value(); }

std::string subnet(const std::string& keywords) {
    return "Dhcp6:\n  subnet6:\n    - {id: 1, subnet: '2001:db8:1::/64', " + keywords + "}\n";
}

TEST(ConfigDhcp6, LoadsAPlainKeaConfiguration) {
    const config_test::Parsed result = parse(R"({ "Dhcp6": {
        "preferred-lifetime": 3000, "valid-lifetime": 4000,
        "renew-timer": 1000, "rebind-timer": 2000,
        "subnet6": [ { "id": 7, "subnet": "2001:db8:1::/64",
            "pools": [ { "pool": "2001:db8:1::/80" } ] } ] } })");
    EXPECT_EQ(texts(result.errors) + texts(result.notes), "");
    EXPECT_EQ(result.config, nullptr);
    ASSERT_NE(result.config6, nullptr);
    const config_test::Settings& config = *result.config6;
    EXPECT_EQ(config.family, Family::V6);
    EXPECT_EQ(config.host_identifiers,
              (std::vector<IdentifierType>{IdentifierType::HwAddress, IdentifierType::Duid}));
    EXPECT_EQ(config.relay_supplied_options, std::vector<std::uint16_t>{65});
    EXPECT_EQ(config.server_id, std::nullopt);
    ASSERT_EQ(config.subnets.size(), 1U);
    const Subnet& subnet = config.subnets[0];
    EXPECT_EQ(subnet.id, 7U);
    EXPECT_EQ(subnet.prefix.text(), "2001:db8:1::/64");
    EXPECT_EQ(subnet.lifetimes, (Lifetimes{4000, 4000, 4000}));
    EXPECT_EQ(subnet.preferred, (Lifetimes{3000, 3000, 3000}));
    EXPECT_EQ(subnet.renewal_times, (RenewalTimes{1000, 2000, true, 0.5, 0.8}));
    ASSERT_EQ(subnet.pools.size(), 1U);
    EXPECT_EQ(subnet.pools[0].range,
              (IpRange{ip("2001:db8:1::1"), ip("2001:db8:1::ffff:ffff:ffff")}));
    EXPECT_EQ(config.document.substr(0, 45), R"({"Dhcp6":{"preferred-lifetime":3000,"rebind-t)");
}

TEST(ConfigDhcp6, ReadsPreferredLifetimes) {
    const auto preferred = [](const std::string& keywords) {
        return loaded6(subnet(keywords)).subnets.at(0).preferred;
    };
    // Kea's 5/8 of the valid lifetime.
    EXPECT_EQ(preferred("valid-lifetime: 8000"), (Lifetimes{5000, 5000, 5000}));
    EXPECT_EQ(preferred("valid-lifetime: 4294967295").standard, kInfiniteLifetime);
    EXPECT_EQ(preferred("preferred-lifetime: 300, min-preferred-lifetime: 200, "
                        "max-preferred-lifetime: 400"),
              (Lifetimes{300, 200, 400}));
    EXPECT_EQ(errors(subnet("preferred-lifetime: 300, min-preferred-lifetime: 400")),
              "test.conf:3: Dhcp6/subnet6[0]/min-preferred-lifetime: expected "
              "min-preferred-lifetime 400 ≤ preferred-lifetime 300 ≤ max-preferred-lifetime 300\n");
    const config_test::Settings config = loaded6(
        "Dhcp6: {client-classes: [{name: a, preferred-lifetime: 60, valid-lifetime: 90}]}\n");
    EXPECT_EQ(config.client_classes.at(0).preferred, (Lifetimes{60, 60, 60}));
    EXPECT_EQ(config.client_classes.at(0).lifetimes, (Lifetimes{90, 90, 90}));
}

// Kea loads it, and a lease is never preferred for longer than it is valid.
TEST(ConfigDhcp6, NotesAPreferredLifetimeThatIsTooLong) {
    EXPECT_EQ(notes("Dhcp6:\n  preferred-lifetime: 3000\n  subnet6:\n"
                    "    - {id: 1, subnet: '2001:db8:1::/64', valid-lifetime: 600}\n"),
              "test.conf:2: Dhcp6/preferred-lifetime: is longer than valid-lifetime, 600: clients "
              "are told that one for both\n");
}

TEST(ConfigDhcp6, CalculatesRenewalTimesUnlessTold) {
    const auto times = [](const std::string& keywords) {
        return loaded6(subnet(keywords)).subnets.at(0).renewal_times;
    };
    EXPECT_EQ(times("rapid-commit: true"),
              (RenewalTimes{std::nullopt, std::nullopt, true, 0.5, 0.8}));
    EXPECT_EQ(times("t1-percent: .45, t2-percent: .7"),
              (RenewalTimes{std::nullopt, std::nullopt, true, 0.45, 0.7}));
    EXPECT_FALSE(times("calculate-tee-times: false").calculate);
}

TEST(ConfigDhcp6, ReadsWhereASubnetIs) {
    const auto read = [](const std::string& keywords) {
        return loaded6(subnet(keywords)).subnets.at(0);
    };
    EXPECT_EQ(read("interface: eth1").interface, "eth1");
    EXPECT_EQ(to_string(read("interface-id: vlan123").interface_id), "vlan123");
    EXPECT_EQ(read("interface-id: 0x00ff").interface_id, (Bytes{0, 255}));
    EXPECT_EQ(read("relay: {ip-addresses: ['2001:db8:9::1']}").relay_addresses,
              std::vector<Ip>{ip("2001:db8:9::1")});
    EXPECT_EQ(errors(subnet("relay: {ip-addresses: [192.0.2.1]}, interface-id: 0x0g")),
              "test.conf:3: Dhcp6/subnet6[0]/interface-id: expected pairs of hexadecimal digits, "
              "got '0x0g'\n"
              "test.conf:3: Dhcp6/subnet6[0]/relay/ip-addresses[0]: expected an IPv6 address, got "
              "'192.0.2.1'\n");
    EXPECT_EQ(errors("Dhcp6: {subnet6: [{id: 1, subnet: 192.0.2.0/24}]}\n"),
              "test.conf:1: Dhcp6/subnet6[0]/subnet: expected an IPv6 prefix\n");
}

TEST(ConfigDhcp6, InheritsEverySettingOnItsWayToTheSubnet) {
    const config_test::Settings config = loaded6(
        "Dhcp6:\n"
        "  shared-networks:\n"
        "  - {name: floor, interface: eth1, interface-id: port7, rapid-commit: true,\n"
        "     preferred-lifetime: 200, valid-lifetime: 300, relay-sends-to: one,\n"
        "     hostname-char-replacement: x, relay: {ip-addresses: ['2001:db8::1']},\n"
        "     subnet6: [{id: 2, subnet: '2001:db8:1::/64', valid-lifetime: 400},\n"
        "               {id: 3, subnet: '2001:db8:2::/64', rapid-commit: false}]}\n");
    ASSERT_EQ(config.shared_networks.size(), 1U);
    EXPECT_EQ(config.shared_networks[0].subnet_ids, (std::vector<std::uint32_t>{2, 3}));
    const Subnet& subnet = *config.subnet(2);
    EXPECT_EQ(subnet.interface, "eth1");
    EXPECT_EQ(to_string(subnet.interface_id), "port7");
    EXPECT_TRUE(subnet.rapid_commit);
    EXPECT_FALSE(config.subnet(3)->rapid_commit);
    EXPECT_EQ(subnet.preferred.standard, 200U);
    EXPECT_EQ(subnet.lifetimes.standard, 400U);
    EXPECT_FALSE(subnet.relay_sends_to_all);
    EXPECT_EQ(subnet.hostnames.replacement, "x");
    EXPECT_EQ(subnet.relay_addresses, std::vector<Ip>{ip("2001:db8::1")});
}

TEST(ConfigDhcp6, ReadsClassesThatTestDhcpv6) {
    const std::string classes = "Dhcp6:\n  client-classes:\n    - {name: a, test: \"";
    const config_test::Settings config =
        loaded6(classes + "pkt6.msgtype == 1 and relay6[0].linkaddr == 2001:db8::1\"}\n");
    EXPECT_EQ(config.client_classes.at(0).test->family(), Family::V6);
    EXPECT_TRUE(config.classifies);
    EXPECT_EQ(errors(classes + "pkt4.msgtype == 1\"}\n"),
              "test.conf:3: Dhcp6/client-classes[0]/test: column 1: 'pkt4' exists in DHCPv4 "
              "only\n");
    EXPECT_NE(notes(subnet("pd-pools: [{prefix: '2001:db8:8::', prefix-len: 48, delegated-len: 56, "
                           "client-classes: [b]}]"))
                  .find("pd-pools[0]/client-classes[0]: the class 'b' is not defined"),
              std::string::npos);
}

TEST(ConfigDhcp6, ReadsInterfaces) {
    const auto with = [](const std::string& interfaces) {
        return "Dhcp6: {interfaces-config: {interfaces: [" + interfaces + "]}}\n";
    };
    EXPECT_EQ(loaded6(with("eth0, 'eth1/2001:db8::1', '*'")).interfaces.choices,
              (std::vector<InterfaceChoice>{
                  {"eth0", std::nullopt}, {"eth1", ip("2001:db8::1")}, {"*", std::nullopt}}));
    EXPECT_EQ(errors(with("eth0/192.0.2.1")),
              "test.conf:1: Dhcp6/interfaces-config/interfaces[0]: expected an IPv6 address behind "
              "the interface\n");
}

TEST(ConfigDhcp6, RefusesKeywordsOfDhcp4) {
    for (const std::string keyword :
         {"authoritative: true", "next-server: 192.0.2.1", "subnet4: []", "echo-client-id: false",
          "interfaces-config: {dhcp-socket-type: udp}",
          "compatibility: {ignore-rai-link-selection: true}",
          "client-classes: [{name: a, boot-file-name: b}]",
          "reservations: [{duid: 0a0b0c, ip-address: 192.0.2.1}]",
          "reservations: [{circuit-id: 0a0b0c}]"}) {
        EXPECT_NE(errors("Dhcp6: {" + keyword + "}\n").find(": unknown keyword in "),
                  std::string::npos)
            << keyword;
    }
    EXPECT_NE(errors("Dhcp4: {reservations: [{duid: 0a0b0c, prefixes: []}]}\n")
                  .find("prefixes: unknown keyword in a reservation"),
              std::string::npos);
}

TEST(ConfigDhcp6, RefusesWhatIsNotBuiltYet) {
    for (const std::string keyword :
         {"dhcp4o6-port: 786", "hooks-libraries: [{library: libdhcp_user_chk.so}]"}) {
        EXPECT_NE(errors("Dhcp6: {" + keyword + "}\n").find(" not built yet"), std::string::npos)
            << keyword;
    }
    EXPECT_NE(notes("Dhcp6: {hooks-libraries: [{library: libdhcp_ping_check.so}]}\n")
                  .find("'libdhcp_ping_check.so' is accepted: "),
              std::string::npos);
}

TEST(ConfigDhcp6, SaysForItselfWhetherItLooksForReservationsInADatabase) {
    const std::string hosts = "hosts-databases: [{type: mysql, name: a, user: b}]";
    const auto loaded = parse("Dhcp4: {}\nDhcp6: {" + hosts + "}\n");
    ASSERT_NE(loaded.config6, nullptr);
    EXPECT_FALSE(loaded.config->asks_hosts_databases);
    EXPECT_TRUE(loaded.config6->asks_hosts_databases);
    EXPECT_EQ(loaded.config->hosts_databases, loaded.config6->hosts_databases)
        << "one process connects to them";
    EXPECT_EQ(loaded.config->hosts_databases.size(), 1U);
}

TEST(ConfigDhcp6, ReadsTheServersId) {
    using Type = ServerIdConfig::Type;
    const auto id = [](const std::string& keywords) {
        return loaded6("Dhcp6: {server-id: {" + keywords + "}}\n").server_id;
    };
    EXPECT_EQ(id("type: LLT, identifier: 12C4D5AF870C, time: 8, htype: 1, persist: false"),
              (ServerIdConfig{Type::Llt, {0x12, 0xc4, 0xd5, 0xaf, 0x87, 0x0c}, 1, 8, 0, false}));
    EXPECT_EQ(id("type: EN, enterprise-id: 32473, identifier: '0a:0b'"),
              (ServerIdConfig{Type::En, {10, 11}, 0, 0, 32473, true}));
    EXPECT_EQ(id("type: ll"), (ServerIdConfig{Type::Ll, {}, 0, 0, 0, true}));
    EXPECT_EQ(id(""), std::nullopt);
    EXPECT_EQ(errors("Dhcp6: {server-id: {type: UUID, identifier: 0a0b}}\n"),
              "test.conf:1: Dhcp6/server-id/identifier: expected 16 octets, got 2\n");
    EXPECT_EQ(errors("Dhcp6: {server-id: {identifier: 0a0b}}\n"),
              "test.conf:1: Dhcp6/server-id: server-id needs 'type': LLT, LL, EN or UUID\n");
}

TEST(ConfigDhcp6, TakesItsSocketOfAControlAgent) {
    const std::string text =
        "Dhcp6: {}\n"
        "Control-agent: {http-port: 8001, control-sockets: {\n"
        "  dhcp4: {socket-type: unix, socket-name: /run/kea4},\n"
        "  dhcp6: {socket-type: unix, socket-name: /run/kea6}}}\n";
    const config_test::Settings config = loaded6(text);
    ASSERT_EQ(config.control_sockets.size(), 2U);
    EXPECT_EQ(config.control_sockets[0].port, 8001);
    EXPECT_EQ(config.control_sockets[1].path, "/run/kea6");
    EXPECT_NE(notes(text).find("as control-sockets in Dhcp6 would say"), std::string::npos);
}

// One server has one of each, whichever section says it.
TEST(ConfigBothFamilies, WhatOneSectionSaysOfTheServerCountsForBoth) {
    const config_test::Parsed result = parse(
        "Dhcp4:\n"
        "  lease-database: {type: postgresql, name: l, user: u}\n"
        "  subnet4: [{id: 1, subnet: 192.0.2.0/24}]\n"
        "Dhcp6:\n"
        "  cluster: {port: 7000}\n"
        "  multi-threading: {thread-pool-size: 3}\n"
        "  control-socket: {socket-type: unix, socket-name: /run/both}\n"
        "  subnet6: [{id: 1, subnet: '2001:db8:1::/64'}]\n");
    ASSERT_EQ(texts(result.errors), "");
    ASSERT_TRUE(result.config && result.config6);
    for (const auto& config : {result.config, result.config6}) {
        EXPECT_EQ(config->lease_database.type, DatabaseType::Postgres);
        EXPECT_EQ(config->cluster.port, 7000);
        EXPECT_EQ(config->workers, 3U);
        ASSERT_EQ(config->control_sockets.size(), 1U);
        EXPECT_EQ(config->control_sockets[0].path, "/run/both");
        // Each document says it all, so that it is the same configuration when it is loaded alone.
        const config_test::Parsed again = parse(config->document);
        const auto& alone = config->family == Family::V4 ? again.config : again.config6;
        ASSERT_NE(alone, nullptr) << texts(again.errors);
        EXPECT_TRUE(*alone == *config) << config->document;
    }
    EXPECT_EQ(result.config->subnets[0].prefix.text(), "192.0.2.0/24");
    EXPECT_EQ(result.config6->subnets[0].prefix.text(), "2001:db8:1::/64");
}

TEST(ConfigBothFamilies, AreNotAdvisedToDropTheHostsDatabasesOfOne) {
    EXPECT_TRUE(errors("Dhcp4: {hosts-databases: [{type: sqlite, name: /a}]}\n"
                       "Dhcp6: {hosts-databases: [{type: sqlite, name: /b}]}\n")
                    .ends_with("make them equal\n"));
}

TEST(ConfigBothFamilies, MustAgreeOnWhatAServerHasOnce) {
    struct Case {
        std::string key, one, other;
    };
    const Case cases[] = {
        {"lease-database", "{type: sqlite, name: /a}", "{type: sqlite, name: /b}"},
        {"cluster", "{port: 7000}", "{port: 7001}"},
        {"multi-threading", "{thread-pool-size: 3}", "{thread-pool-size: 4}"},
        {"lease-history", "{enabled: true}", "{enabled: false}"},
        {"control-sockets", "[{socket-type: unix, socket-name: /a}]",
         "[{socket-type: unix, socket-name: /b}]"},
        {"control-socket", "{socket-type: unix, socket-name: /a}",
         "{socket-type: unix, socket-name: /b}"},
    };
    for (const Case& each : cases) {
        const std::string first = "Dhcp4:\n  " + each.key + ": " + each.one + "\nDhcp6:\n  ";
        EXPECT_EQ(errors(first + each.key + ": " + each.other + "\n"),
                  "test.conf:4: Dhcp6/" + each.key +
                      ": is not what stands in Dhcp4 at test.conf:2: one server serves both, so "
                      "keep one of them\n");
        EXPECT_EQ(texts(parse(first + each.key + ": " + each.one + "\n").errors), "");
    }
}

// Kea's programs share one file.
TEST(ConfigBothFamilies, KeaDhcp6ReadsItsOwnSectionAlone) {
    const auto read = [&](const std::string& text) {
        return config_test::Parsed{
            parse_config(text, "test.conf", {.others = OtherSections::SkipBesideDhcp6})};
    };
    const config_test::Parsed loaded =
        read("Dhcp4: {valid-lifetime: x}\nDhcp6: {valid-lifetime: 60}\n");
    EXPECT_EQ(loaded.config, nullptr);
    ASSERT_NE(loaded.config6, nullptr);
    EXPECT_EQ(texts(loaded.notes), "test.conf:1: Dhcp4: skipped: kea-dhcp6 serves Dhcp6 alone\n");
    EXPECT_EQ(texts(read("Dhcp4: {}\n").errors), "test.conf:1: 'Dhcp6' is missing\n");
}

// The servers of both families are the same ones.
TEST(ConfigBothFamilies, GossipGoesByTheRelationshipsOfBoth) {
    const std::string ha =
        "  hooks-libraries: [{library: libdhcp_ha.so, parameters: {high-availability: [\n"
        "    {mode: hot-standby, this-server-name: a, heartbeat-delay: 500, peers: [\n"
        "    {name: a, role: primary, url: 'http://192.0.2.1:8006/'},\n"
        "    {name: b, role: standby, url: 'http://192.0.2.2:8006/'}]}]}}]\n";
    const config_test::Parsed result =
        parse("Dhcp4:\n  lease-database: {type: postgresql, name: l, user: u}\nDhcp6:\n" + ha);
    ASSERT_EQ(texts(result.errors), "");
    for (const auto& config : {result.config, result.config6}) {
        EXPECT_EQ(config->cluster.heartbeat_delay_ms, 500U);
        EXPECT_EQ(config->cluster.seeds, (std::vector<ClusterSeed>{{ip("192.0.2.2"), 7946}}));
        EXPECT_EQ(config->server_name, "a");
        EXPECT_EQ(config->control_sockets.size(), 1U);
    }
    EXPECT_TRUE(result.config->high_availability.empty());
    EXPECT_EQ(result.config6->high_availability.size(), 1U);
}

}  // namespace
}  // namespace leasehold
