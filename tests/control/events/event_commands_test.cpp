// tests/transcripts/events.json has the answers of these commands.
#include <gtest/gtest.h>

#include "cluster/member_version.h"
#include "control/monitoring/metrics.h"
#include "control/service/health.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

TEST(EventsStatus, NamesTheRunningFrontendsOfOlderReleases) {
    test::SmallFrontend frontend;
    frontend.join_pair();
    const auto older = [&] {
        const auto answer = answer_unix(R"({"command": "events-status"})", {"ops"}, frontend);
        return Json::parse(*answer)["arguments"]["frontends-without-events"];
    };
    frontend.members[1].report.version = "0.1.0";
    EXPECT_EQ(older(), Json::array({"b"}));
    frontend.members[1].state = MemberState::Left;
    EXPECT_EQ(older(), Json::array());
    frontend.members[1].state = MemberState::Alive;
    frontend.members[1].report.version = member_version("0.1.0", 14);
    EXPECT_EQ(older(), Json::array());
}

TEST(EventsStatus, ShowsInMetricsAndHealth) {
    test::SmallFrontend frontend;
    SubscriberStatus& billing = frontend.events.subscribers.emplace_back();
    billing = {Family::V6, "billing", "", true, {}, 7, 0, seconds(61)};
    billing.tally = {5, 2, "refused", {}, true};
    EXPECT_NE(metrics_page(frontend).find(
                  "\nleasehold_events_backlog{family=\"ipv6\",subscriber=\"billing\"} 7\n"),
              std::string::npos);
    EXPECT_EQ(health_of(frontend.status()),
              (Health{HealthLevel::Impaired,
                      "the DHCPv6 subscriber 'billing' has a backlog of 7 events, the oldest from "
                      "61 s ago, and no frontend delivers them: refused"}));
}

}  // namespace
}  // namespace leasehold
