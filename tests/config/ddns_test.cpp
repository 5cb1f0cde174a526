// dhcp-ddns, the ddns-* keywords and the library ddns_tuning.
#include <gtest/gtest.h>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

std::string with_updates(const std::string& keywords, const std::string& client = "") {
    return "Dhcp4: {dhcp-ddns: {enable-updates: true, " + client + "}, " + keywords + "}";
}

void expect_ddns_problem(const std::string& problems, const std::string& part) {
    EXPECT_NE(problems.find(part), std::string::npos) << problems;
}

const DdnsRules& ddns_at(const Config& config, LeaseKind kind, const std::string& address,
                         std::uint32_t subnet_id = 1) {
    Lease lease;
    lease.kind = kind;
    lease.address = *Ip::from_text(address);
    lease.subnet_id = subnet_id;
    return config.ddns_of(lease);
}

TEST(ConfigDdns, ReadsDhcpDdns) {
    const auto config = config_test::loaded(
        with_updates("", "server-ip: '::1', server-port: 5, sender-ip: '::2', sender-port: 6"));
    EXPECT_EQ(config.dhcp_ddns,
              (DhcpDdnsClient{true, *Ip::from_text("::1"), 5, *Ip::from_text("::2"), 6}));
    EXPECT_EQ(config_test::loaded(with_updates("", "sender-ip: 0.0.0.0")).dhcp_ddns,
              DhcpDdnsClient{true});
    expect_ddns_problem(config_test::notes(with_updates("", "max-queue-size: 9")),
                        "max-queue-size: has no effect");
}

TEST(ConfigDdns, InheritsEverySetting) {
    const auto config = config_test::loaded(with_updates(
        "ddns-generated-prefix: pc, ddns-ttl-min: 10, ddns-use-conflict-resolution: false, "
        "shared-networks: [{name: n, ddns-override-no-update: true, ddns-ttl-max: 90, "
        "ddns-replace-client-name: when-not-present, subnet4: [{id: 1, subnet: 192.0.2.0/24, "
        "ddns-reverse-zone: Rev.Example., "
        "ddns-override-client-update: true, ddns-update-on-renew: true, ddns-ttl-percent: 0.5, "
        "pools: [{pool: 192.0.2.128/25, ddns-send-updates: false, ddns-ttl: 7, "
        "ddns-conflict-resolution-mode: check-exists-with-dhcid}, {pool: 192.0.2.0/25}]}]}]"));
    DdnsRules expected;
    expected.send_updates = true;
    expected.generated_prefix = "pc";
    expected.ttl_min = 10;
    expected.conflict_mode = ConflictMode::NoCheckWithDhcid;
    EXPECT_EQ(ddns_at(config, LeaseKind::V4, "192.0.2.200", 9), expected);
    expected.override_no_update = expected.override_client_update = expected.update_on_renew = true;
    expected.replace_name = ReplaceName::WhenNotPresent;
    expected.ttl_max = 90;
    expected.reverse_zone = "rev.example";
    expected.ttl_percent = 0.5;
    EXPECT_EQ(ddns_at(config, LeaseKind::V4, "192.0.2.1"), expected);
    expected.send_updates = false;
    expected.ttl = 7;
    expected.conflict_mode = ConflictMode::CheckExistsWithDhcid;
    EXPECT_EQ(ddns_at(config, LeaseKind::V4, "192.0.2.200"), expected);
}

TEST(ConfigDdns, FindsThePoolOfAnIpv6Address) {
    const auto config = config_test::loaded6(
        "Dhcp6: {dhcp-ddns: {enable-updates: true}, subnet6: [{id: 1, subnet: '2001:db8::/64', "
        "ddns-ttl: 1, pools: [{pool: '2001:db8::/112', ddns-ttl: 2}]}]}");
    EXPECT_EQ(ddns_at(config, LeaseKind::Na, "2001:db8::5").ttl, 2U);
    EXPECT_EQ(ddns_at(config, LeaseKind::Na, "2001:db8::1:5").ttl, 1U);
}

TEST(ConfigDdns, ReadsTheOldSpellings) {
    const std::string old =
        "override-no-update: true, ddns-override-client-update: true, "
        "replace-client-name: always, generated-prefix: old";
    const DdnsRules rules = config_test::loaded(with_updates("", old)).ddns;
    EXPECT_TRUE(rules.override_no_update);
    EXPECT_TRUE(rules.override_client_update);
    EXPECT_EQ(rules.replace_name, ReplaceName::Always);
    EXPECT_EQ(rules.generated_prefix, "old");
    const auto both = config_test::loaded(with_updates("ddns-override-no-update: false", old));
    EXPECT_FALSE(both.ddns.override_no_update);
}

TEST(ConfigDdns, RefusesContradictionsOnlyWithUpdates) {
    const auto refused = [](const std::string& keywords, const std::string& client,
                            const std::string& part) {
        expect_ddns_problem(config_test::errors(with_updates(keywords, client)), part);
        expect_ddns_problem(
            config_test::notes("Dhcp4: {dhcp-ddns: {" + client + "}, " + keywords + "}"),
            "has no effect while dhcp-ddns/enable-updates is false");
        config_test::loaded("Dhcp4: {dhcp-ddns: {" + client + "}, " + keywords + "}");
    };
    refused("ddns-ttl: 1, ddns-ttl-percent: 0.5", "", "ddns-ttl-percent: cannot be combined");
    refused("ddns-ttl: 1, ddns-ttl-min: 1", "", "ddns-ttl-min: cannot be combined");
    refused("ddns-ttl-min: 9, ddns-ttl-max: 8", "", "expected at least ddns-ttl-min");
    refused("ddns-generated-prefix: a..b", "", "expected labels of a domain name");
    refused("", "ncr-protocol: TCP", "only over UDP");
    refused("", "server-ip: localhost", "expected an IPv4 or IPv6 address");
    refused("", "sender-ip: '::1'", "same family as server-ip");
    refused("", "sender-ip: 127.0.0.1, sender-port: 53001", "is also the server's port");
    refused("hooks-libraries: [{library: libdhcp_ddns_tuning.so, parameters: {hostname-expr: x}}]",
            "", "hostname-expr: ");
}

TEST(ConfigDdns, NotesSettingsThatOthersOverride) {
    const auto noted = [](const std::string& keywords, const std::string& part) {
        expect_ddns_problem(config_test::notes(with_updates(keywords)), part);
    };
    noted("ddns-ttl: 1, subnet4: [{id: 1, subnet: 192.0.2.0/24, ddns-ttl-percent: 0.5}]",
          "the inherited 'ddns-ttl' takes precedence");
    noted("ddns-ttl-max: 300", "is below ddns-ttl-min");
    noted("client-classes: [{name: SKIP_DDNS}]", "add libdhcp_ddns_tuning.so");
    noted("ddns-use-conflict-resolution: false, ddns-conflict-resolution-mode: check-with-dhcid",
          "'ddns-conflict-resolution-mode' takes precedence");
}

}  // namespace
}  // namespace leasehold
