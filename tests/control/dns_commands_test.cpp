// The commands, metrics and health reasons about DNS, with records that a keeper has planned.
#include <gtest/gtest.h>

#include "control/monitoring/metrics.h"
#include "control/service/health.h"
#include "dns/dhcid.h"
#include "dns/follower.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

class DnsCommands : public testing::Test {
  protected:
    DnsCommands() {
        frontend.file =
            "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n"
            "Dhcp6: {subnet6: [{id: 1, subnet: '2001:db8::/64'}]}\n";
        EXPECT_TRUE(frontend.reload());
        frontend.enable_dns(test::example_zones());
        EXPECT_TRUE(frontend.stores.duties->take_duty(claim, seconds(10)));
    }

    Json ask(const std::string& command, const Json& arguments = Json::object()) {
        const Json request{{"command", command}, {"arguments", arguments}};
        const std::string start = *answer_unix(request.dump(), {"ops"}, frontend, &frontend.access);
        return Json::parse(start + frontend.rest_of_answer());
    }
    Json lease(const std::string& name, const std::string& address = "192.0.2.10") {
        Json json{{"ip-address", address}, {"hw-address", "02:00:00:00:00:01"}, {"hostname", name}};
        json.update({{"fqdn-fwd", true}, {"fqdn-rev", true}, {"duid", "00:01:02"}, {"iaid", 1}});
        return json;
    }
    /// The records that a follower plans from the changed leases alone, without its walk.
    std::vector<DnsRecord> follow(Family family = Family::V4) {
        const DatabaseTime now = frontend.database->now();
        LeaseFollower::Planned planned;
        EXPECT_TRUE(LeaseFollower(now).tick(
            {frontend.stores, store, claim, *frontend.configs().of(family), nullptr, {}, now, {}},
            planned));
        return planned.urgent;
    }
    Json status() {
        return ask("dns-status", {{"ip-address", "192.0.2.10"}})["arguments"]["names"];
    }

    test::SmallFrontend frontend;
    DnsStore& store = *frontend.stores.dns;
    const DutyClaim claim{"dns4", "a", 1};
};

TEST_F(DnsCommands, StatusBlamesNoLeaseForTheTroubleOfAReservedName) {
    for (const std::string name : {"twice.example.org", "living room.example.org"}) {
        const Bytes dhcid = dhcid_of_reserved(name);
        const DnsRecord record{.id = {Ip::v4(0xc000020a), record_key(name, dhcid)},
                               .name = name,
                               .dhcid = dhcid,
                               .forward = DnsState::Superseded};
        ASSERT_TRUE(store.write(claim, {.put = {record}}).value());
        EXPECT_TRUE(status().at(0).value("reason", "").starts_with("another reservation")) << name;
        ASSERT_TRUE(store.write(claim, {.erase = {record.id}}).value());
    }
}

TEST_F(DnsCommands, ChangedLeasesReachTheKeeper) {
    ask("lease4-add", lease("a.example.org"));
    EXPECT_EQ(follow().at(0).name, "a.example.org");
    frontend.now = frontend.now + seconds(100);
    ask("lease4-update", lease("b.example.org"));
    EXPECT_EQ(follow().size(), 2U);
    frontend.now = frontend.now + seconds(100);
    ask("lease4-del", {{"ip-address", "192.0.2.10"}, {"update-ddns", false}});
    EXPECT_EQ(follow().at(0).forward, DnsState::Removing);
    ask("lease6-bulk-apply", {{"leases", Json::array({lease("c.example.org", "2001:db8::1")})}});
    EXPECT_EQ(follow(Family::V6).at(0).reverse, DnsState::Adding);
}

TEST_F(DnsCommands, ResendWritesARequest) {
    ask("lease4-add", lease("a.example.org"));
    EXPECT_EQ(ask("lease4-resend-ddns", {{"ip-address", "192.0.2.10"}})["result"], 0);
    EXPECT_EQ(store.requests(Family::V4, 9)->at(0).record.id.address.text(), "192.0.2.10");
}

TEST_F(DnsCommands, StatusShowsTheStateOfEachRecord) {
    ask("lease4-add", lease("a.example.org"));
    DnsRecord record = follow().at(0);
    record.forward = DnsState::Present;
    record.reverse = DnsState::Refused;
    record.error = "allow the key";
    record.ttl = 600;
    record.attempted_at = {5'000'000};
    ASSERT_TRUE(store.write(claim, {{record}}));
    EXPECT_EQ(status(), Json::parse(R"([{"ip-address": "192.0.2.10", "hostname": "a.example.org",
        "in-dns": true, "forward": "present", "reverse": "refused", "ttl": 600, "last-attempt": 5,
        "reason": "allow the key"}])"));
    ask("lease4-update", lease("b.example.org"));
    EXPECT_TRUE(status()[0].value("reason", "").starts_with("no lease has this name any more"));
    EXPECT_EQ(status()[1]["forward"], "waiting");
}

TEST_F(DnsCommands, RepairLetsOtherCommandsRunAndListsFaults) {
    ask("lease4-add", lease("a.example.org"));
    DnsRecord record = follow().at(0);
    record.forward = DnsState::Present;
    ASSERT_TRUE(store.write(claim, {{record}}));
    answer_unix(R"({"command": "dns-repair"})", {"ops"}, frontend, &frontend.access);
    EXPECT_NE(frontend.rest_of_answer(), "");
    frontend.dns_servers.allows_transfers = false;
    Json answer = ask("dns-repair", {{"apply", true}});
    EXPECT_EQ(answer["arguments"]["faults"], Json::parse(R"([{"fault": "missing", "type": "A",
        "hostname": "a.example.org", "ip-address": "192.0.2.10"}])"));
    EXPECT_EQ(answer["text"],
              "1 missing, 0 wrong, 0 orphaned. The keeper got 1 request. Orphans cannot be seen in "
              "2 zones, because the transfer failed: see 'zones'.");
    frontend.dns_servers.dead = {Ip::v4(0xc0000235)};
    EXPECT_EQ(ask("dns-repair")["result"], 1);
}

TEST_F(DnsCommands, AnOldOrUnattendedBacklogImpairsHealth) {
    DnsBacklog& backlog = frontend.dns_backlogs[Family::V4];
    EXPECT_EQ(health_of(frontend.status()), Health{});
    backlog = {DatabaseTime{} + seconds(60), 2, DatabaseTime{}, "no answer", "b"};
    EXPECT_EQ(health_of(frontend.status()), Health{});
    backlog.now = backlog.now + seconds(1);
    EXPECT_EQ(
        health_of(frontend.status()),
        (Health{HealthLevel::Impaired,
                "DHCPv4 has a backlog of 2 DNS updates, the oldest from 61 s ago: no answer"}));
    backlog = {{}, 1, DatabaseTime{}};
    EXPECT_TRUE(health_of(frontend.status()).why.ends_with("and no frontend sends them"));
}

TEST_F(DnsCommands, AKeeperThatCannotUseTheDatabaseImpairsHealth) {
    FrontendStatus status = frontend.status();
    status.dns_errors[Family::V6] = "permission denied";
    EXPECT_EQ(health_of(status),
              (Health{HealthLevel::Impaired,
                      "it cannot send the DNS updates of DHCPv6: permission denied"}));
}

TEST_F(DnsCommands, MetricsAndClusterStatusShowTheBacklog) {
    frontend.dns_backlogs[Family::V6] = {DatabaseTime{} + seconds(9), 2, DatabaseTime{}, "", "b"};
    frontend.counted = {{"dns-records-added", 1}, {"dns-records-removed", 2},
                        {"dns-conflicts", 3},     {"dns-refused", 4},
                        {"dns-no-zone", 5},       {"dns-server-failures", 6}};
    const std::string page = metrics_page(frontend);
    for (const std::string line :
         {R"(backlog{family="ipv4"} 0)", R"(backlog{family="ipv6"} 2)",
          R"(backlog_age_seconds{family="ipv6"} 9)", R"(keeper{family="ipv6"} 1)",
          "records_added_total 1", "records_removed_total 2", "conflicts_total 3",
          "refused_total 4", "no_zone_total 5", "server_failures_total 6"}) {
        EXPECT_NE(page.find("\nleasehold_dns_" + line + "\n"), std::string::npos) << line;
    }
    frontend.join_pair();
    EXPECT_EQ(ask("cluster-status")["arguments"]["dns"],
              Json::parse(R"({"dhcp6": {"keeper": "b", "backlog": 2, "backlog-age": 9}})"));
}

}  // namespace
}  // namespace leasehold
