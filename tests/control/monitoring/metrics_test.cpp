// The pages that a GET shows, as text.
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <sstream>

#include "control/http/routes.h"
#include "control/monitoring/exposition.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

const Route* find_page(std::string_view target) { return find_route(HttpMethod::Get, target); }

HttpAnswer get_page(ControlledFrontend& frontend, std::string_view target) {
    return *answer_with(find_page(target)->handler, {}, frontend, nullptr);
}

std::string shown(ControlledFrontend& frontend, std::string_view target) {
    return find_page(target) == nullptr ? "no page" : get_page(frontend, target).body;
}

void expect_line(const std::string& page, const std::string& line) {
    EXPECT_NE(("\n" + page).find("\n" + line + "\n"), std::string::npos) << line << "\n" << page;
}

TEST(Exposition, EscapesWhatLabelsSay) {
    Exposition page;
    page.begin(MetricName(MetricRow{"a", MetricType::Gauge, "", "Helps."}));
    page.add({{"pool", "a \"b\" \\ c\nd"}}, 1.5);
    page.begin(MetricName(MetricRow{"without_values", MetricType::Gauge, "", "Is left out."}));
    EXPECT_EQ(page.text(),
              "# HELP a Helps.\n# TYPE a gauge\na{pool=\"a \\\"b\\\" \\\\ c\\nd\"} 1.5\n");
}

TEST(Exposition, SumsAHistogramUpToEachBound) {
    const std::uint64_t bounds[] = {1000, 10'000};
    Histogram histogram(bounds);
    for (const std::uint64_t value : {0U, 1000U, 1001U, 10'001U}) histogram.observe(value);
    Exposition page;
    page.begin(MetricName(MetricRow{"a_seconds", MetricType::Histogram, "", "Helps."}));
    page.add({}, histogram, 1e6);
    const std::string text = page.text();
    expect_line(text, "a_seconds_bucket{le=\"0.001\"} 2");
    expect_line(text, "a_seconds_bucket{le=\"0.01\"} 3");
    expect_line(text, "a_seconds_bucket{le=\"+Inf\"} 4");
    expect_line(text, "a_seconds_count 4");
    expect_line(text, "a_seconds_sum 0.012002");
}

TEST(Metrics, HaveTheLabelsOfTheirRows) {
    test::SmallFrontend frontend;
    std::istringstream lines(shown(frontend, "/metrics") +
                             shown(frontend, "/metrics/kea-exporter"));
    const std::regex label("[{,](\\w+)=\"");
    std::string name;
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with("# TYPE ")) name = line.substr(7, line.rfind(' ') - 7);
        if (line.starts_with('#')) continue;
        std::string labels;
        for (std::sregex_iterator at(line.begin(), line.end(), label), end; at != end; ++at) {
            if (at->str(1) != "le") labels += (labels.empty() ? "" : " ") + at->str(1);
        }
        ASSERT_EQ(std::ranges::count(kMetricRows, name, &MetricRow::name), 1) << line;
        EXPECT_EQ(std::ranges::find(kMetricRows, name, &MetricRow::name)->labels, labels) << line;
    }
}

TEST(Metrics, NamesWhatIsCountedByFamilyAndType) {
    test::SmallFrontend frontend;
    frontend.counted = {{"pkt4-received", 7},         {"pkt4-discover-received", 5},
                        {"pkt6-solicit-received", 2}, {"pkt4-queue-full", 1},
                        {"leases-renewed", 4},        {"gossip-received", 9},
                        {"gossip-wrong-key", 3},      {"database-reads-failed", 6}};
    const std::string page = shown(frontend, "/metrics");
    expect_line(page, R"(leasehold_packets_received_total{family="ipv4",type="discover"} 5)");
    expect_line(page, R"(leasehold_packets_received_total{family="ipv6",type="solicit"} 2)");
    expect_line(page, R"(leasehold_packets_dropped_total{family="ipv4",reason="queue-full"} 1)");
    expect_line(page, R"(leasehold_lease_events_total{event="renewed"} 4)");
    expect_line(page, "leasehold_gossip_received_total 9");
    expect_line(page, R"(leasehold_gossip_errors_total{reason="wrong-key"} 3)");
    expect_line(page, R"(leasehold_database_errors_total{call="database-reads"} 6)");
    expect_line(page, R"(leasehold_build_info{version="0.1.0"} 1)");
    EXPECT_EQ(page.find(" 7\n"), std::string::npos) << "a sum beside its parts counts them twice";
}

TEST(Metrics, ShowsHowLongAnswersTook) {
    test::SmallFrontend frontend;
    frontend.waits.observe(2000);
    expect_line(
        shown(frontend, "/metrics"),
        R"(leasehold_answer_duration_seconds_bucket{family="ipv4",type="ack",le="0.01"} 1)");
}

void lease(test::SmallFrontend& frontend, const std::string& address, const std::string& hwaddr) {
    const auto added = answer_unix(R"({"command": "lease4-add", "arguments": {"ip-address": ")" +
                                       address + R"(", "hw-address": ")" + hwaddr + R"("}})",
                                   {}, frontend, &frontend.access);
    ASSERT_NE(added->find("\"result\":0"), std::string::npos) << *added;
}

/// Two pools that are one for Kea, with one lease.
void have_pools(test::SmallFrontend& frontend) {
    frontend.file = R"({"Dhcp4": {"subnet4": [{"id": 7, "subnet": "192.0.2.0/24",
        "pools": [{"pool": "192.0.2.10 - 192.0.2.19"}, {"pool": "192.0.2.30 - 192.0.2.39"}]}]}})";
    ASSERT_TRUE(frontend.reload());
    lease(frontend, "192.0.2.31", "02:00:00:00:00:01");
}

TEST(Metrics, ShowHowFullPoolsAre) {
    test::SmallFrontend frontend;
    have_pools(frontend);
    const std::string page = shown(frontend, "/metrics");
    const std::string pool = R"({kind="ipv4",subnet="192.0.2.0/24",subnet_id="7",pool="0")";
    expect_line(page, "leasehold_pool_size" + pool + "} 20");
    expect_line(page, "leasehold_pool_leases" + pool + ",state=\"assigned\"} 1");
    expect_line(page, "leasehold_pool_leases" + pool + ",state=\"declined\"} 0");
}

// Else many reservations outside of a small pool would look as if it were full.
TEST(Metrics, ShowLeasesOutsideOfPoolsForThemselves) {
    test::SmallFrontend frontend;
    have_pools(frontend);
    lease(frontend, "192.0.2.200", "02:00:00:00:00:02");
    std::string page = shown(frontend, "/metrics");
    const std::string subnet = R"({kind="ipv4",subnet="192.0.2.0/24",subnet_id="7",pool=)";
    expect_line(page, "leasehold_pool_leases" + subnet + "\"0\",state=\"assigned\"} 1");
    expect_line(page, "leasehold_pool_leases" + subnet + "\"\",state=\"assigned\"} 1");
    EXPECT_EQ(page.find("leasehold_pool_size" + subnet + "\"\""), std::string::npos);
    page = shown(frontend, "/metrics/kea-exporter");
    const std::string assigned =
        R"(kea_dhcp4_addresses_assigned_total{subnet="192.0.2.0/24",subnet_id="7",pool=)";
    expect_line(page, assigned + "\"192.0.2.10-192.0.2.19\"} 1");
    expect_line(page, assigned + "\"\"} 2");
}

TEST(KeaExporter, ShowsSubnetsAndPools) {
    test::SmallFrontend frontend;
    have_pools(frontend);
    frontend.counted = {{"subnet[7].v4-allocation-fail-classes", 3},
                        {"subnet[8].v4-allocation-fail-classes", 4}};
    const std::string page = shown(frontend, "/metrics/kea-exporter");
    const std::string subnet = R"({subnet="192.0.2.0/24",subnet_id="7",)";
    expect_line(page, "kea_dhcp4_addresses_total" + subnet + "pool=\"\"} 20");
    expect_line(page, "kea_dhcp4_addresses_assigned_total" + subnet + "pool=\"\"} 1");
    expect_line(
        page, "kea_dhcp4_addresses_assigned_total" + subnet + "pool=\"192.0.2.10-192.0.2.19\"} 1");
    expect_line(page, "kea_dhcp4_allocations_failed_total" + subnet + "context=\"classes\"} 3");
    EXPECT_EQ(page.find("} 4\n"), std::string::npos) << "of a subnet that is gone";
}

TEST(KeaExporter, NamesAPoolByItsPrefixIfItIsOne) {
    test::SmallFrontend frontend;
    frontend.file =
        "Dhcp4: {subnet4: [{id: 7, subnet: 192.0.2.0/24, pools: [{pool: 192.0.2.128 - "
        "192.0.2.191}]}]}";
    ASSERT_TRUE(frontend.reload());
    expect_line(
        shown(frontend, "/metrics/kea-exporter"),
        R"(kea_dhcp4_addresses_total{subnet="192.0.2.0/24",subnet_id="7",pool="192.0.2.128/26"} 64)");
}

TEST(Pages, TellWhetherClientsAreServed) {
    test::SmallFrontend frontend;
    EXPECT_EQ(shown(frontend, "/readyz"), "ok\n");
    frontend.service.disable(Family::V4, kOriginUser, MonotonicTime::never());
    const HttpAnswer answer = get_page(frontend, "/readyz");
    EXPECT_EQ(answer.status, 503U);
    EXPECT_EQ(answer.body, "DHCP is disabled (dhcp-disable)\n");
    EXPECT_EQ(shown(frontend, "/healthz"), "ok\n");
    expect_line(shown(frontend, "/metrics"), R"(leasehold_health{level="Down"} 1)");
    expect_line(shown(frontend, "/metrics"), R"(leasehold_health{level="OK"} 0)");
}

TEST(Metrics, ShowTroublesAndARefusedOrUnprotectedDatabase) {
    test::SmallFrontend frontend;
    std::string page = shown(frontend, "/metrics");
    expect_line(page, R"(leasehold_troubles{part="failover"} 0)");
    expect_line(page, "leasehold_failover_refusing 0");
    frontend.failover.refusal = "it refuses db1";
    page = shown(frontend, "/metrics");
    expect_line(page, "leasehold_failover_refusing 1");
    expect_line(page, "leasehold_failover_unprotected 0");
    frontend.failover.unprotected = "permission denied";
    page = shown(frontend, "/metrics");
    expect_line(page, "leasehold_failover_unprotected 1");
    expect_line(page, R"(leasehold_troubles{part="failover"} 2)");
    expect_line(page, R"(leasehold_troubles{part="dns"} 0)");
    expect_line(page, R"(leasehold_health{level="Impaired"} 1)");
}

TEST(Pages, ThatNobodyKnowsAreNone) {
    for (const char* target : {"/x", "", "/metrics/", "/Metrics", "/healthz/x", "//healthz"}) {
        EXPECT_EQ(find_page(target), nullptr) << target;
    }
}

TEST(KeaExporter, HasItsNamesAndOperations) {
    test::SmallFrontend frontend;
    frontend.counted = {{"pkt4-ack-sent", 3}, {"pkt4-received", 9}, {"pkt6-parse-failed", 2}};
    EXPECT_EQ(shown(frontend, "/metrics/kea-exporter"),
              "# HELP kea_dhcp4_packets_sent_total Packets sent\n"
              "# TYPE kea_dhcp4_packets_sent_total counter\n"
              "kea_dhcp4_packets_sent_total{operation=\"ack\"} 3\n"
              "# HELP kea_dhcp6_packets_received_total Packets received\n"
              "# TYPE kea_dhcp6_packets_received_total counter\n"
              "kea_dhcp6_packets_received_total{operation=\"parse-failed\"} 2\n");
}

TEST(Metrics, CountsMembersAsTheyAreSeen) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    frontend.members[0].report.configuration = 0xab;
    frontend.partner_dies(0);
    const std::string page = shown(frontend, "/metrics?name[]=any");
    expect_line(page, R"(leasehold_cluster_members{state="serving"} 1)");
    expect_line(page, R"(leasehold_cluster_members{state="idle"} 0)");
    expect_line(page, R"(leasehold_cluster_members{state="dead"} 1)");
    expect_line(page, R"(leasehold_config_info{hash="00000000000000ab"} 1)");
}

}  // namespace
}  // namespace leasehold
