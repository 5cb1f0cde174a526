// A command that names a service leaves the other family alone.
#include <gtest/gtest.h>

#include "control/requests/requests.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

class TwoServices : public testing::Test {
  protected:
    void SetUp() override {
        frontend.file = "Dhcp4: {}\nDhcp6: {}\n";
        ASSERT_TRUE(frontend.reload());
    }
    /// The first answer.
    Json ask(const std::string& command, const std::vector<std::string>& services,
             const Json& arguments = Json::object()) {
        const Json request{{"command", command}, {"service", services}, {"arguments", arguments}};
        return Json::parse(answer_http(request.dump(), {"ops"}, frontend)->body).at(0);
    }
    bool is_on(Family family) const { return frontend.service.on(family, frontend.now); }
    Json state(const std::string& service) {
        return ask("ha-heartbeat", {service})["arguments"]["state"];
    }

    test::SmallFrontend frontend;
};

TEST_F(TwoServices, AreDisabledAndEnabledSeparately) {
    const auto is_shown_disabled = [&](const std::vector<std::string>& services) {
        return ask("status-get", services)["arguments"]["dhcp-state"]["globally-disabled"] == true;
    };
    EXPECT_EQ(ask("dhcp-disable", {"dhcp6"})["text"], "DHCPv6 service disabled");
    EXPECT_TRUE(is_on(Family::V4) && !is_on(Family::V6));
    EXPECT_TRUE(!is_shown_disabled({"dhcp4"}) && is_shown_disabled({"dhcp6"}) &&
                is_shown_disabled({}));
    EXPECT_EQ(ask("dhcp-disable", {})["result"], 0);
    EXPECT_EQ(ask("dhcp-enable", {"dhcp6"})["result"], 0);
    EXPECT_TRUE(!is_on(Family::V4) && is_on(Family::V6));
    EXPECT_EQ(ask("dhcp-enable", {})["result"], 0);
    EXPECT_EQ(ask("dhcp-disable", {"dhcp4"}, {{"max-period", 5}})["result"], 0);
    EXPECT_FALSE(is_on(Family::V4));
    frontend.now = frontend.now + seconds(5);
    EXPECT_TRUE(is_on(Family::V4) && is_on(Family::V6));
}

TEST_F(TwoServices, AreNotDisabledByACommandForAnotherProgram) {
    const Json request{{"command", "dhcp-disable"}, {"service", {"d2"}}};
    EXPECT_EQ(Json::parse(*answer_unix(request.dump(), {"ops"}, frontend))["result"], 1);
    EXPECT_TRUE(is_on(Family::V4) && is_on(Family::V6));
}

TEST_F(TwoServices, EndTogether) {
    EXPECT_EQ(ask("shutdown", {"dhcp6"})["result"], 1);
    EXPECT_EQ(frontend.exit_value(), std::nullopt);
    EXPECT_EQ(ask("shutdown", {"dhcp4", "dhcp6"})["result"], 0);
    EXPECT_EQ(frontend.exit_value(), 0);
}

TEST_F(TwoServices, ResetTheirOwnStatistics) {
    frontend.counted.emplace_back("pkt6-received", 5);
    const auto received = [&](const std::string& name) {
        return ask("statistic-get", {}, {{"name", name}})["arguments"][name][0][0];
    };
    EXPECT_EQ(ask("statistic-reset", {"dhcp6"}, {{"name", "pkt4-received"}})["result"], 1);
    EXPECT_EQ(ask("statistic-reset-all", {"dhcp6"})["result"], 0);
    EXPECT_EQ(received("pkt4-received"), 7);
    EXPECT_EQ(received("pkt6-received"), 0);
}

TEST_F(TwoServices, HaveTheirOwnInterfacesAndHashes) {
    EXPECT_EQ(ask("interface-add", {"dhcp6"}, {{"interfaces", {"eth0"}}})["result"], 0);
    EXPECT_TRUE(frontend.configs().v4->interfaces.choices.empty());
    EXPECT_EQ(frontend.configs().v6->interfaces.choices.size(), 1U);
    EXPECT_EQ(ask("config-hash-get", {"dhcp6"})["arguments"]["hash"],
              ask("config-get", {"dhcp6"})["arguments"]["hash"]);
    const Json reloaded = ask("config-reload", {"dhcp4"})["arguments"];
    EXPECT_EQ(reloaded, ask("config-hash-get", {"dhcp4"})["arguments"]);
}

TEST_F(TwoServices, TakeTheirOwnOrders) {
    frontend.join_pair();
    EXPECT_EQ(ask("ha-maintenance-notify", {"dhcp6"})["result"], 0);
    EXPECT_EQ(state("dhcp4"), "load-balancing");
    EXPECT_EQ(state("dhcp6"), "in-maintenance");
    EXPECT_EQ(ask("ha-maintenance-notify", {}, {{"cancel", true}})["result"], 0);
    EXPECT_EQ(state("dhcp6"), "load-balancing");
}

TEST_F(TwoServices, CallAPartnerSafeToStopOnlyWhenBothHaveMoved) {
    frontend.join_pair();
    const auto is_safe = [&](const std::vector<std::string>& services) {
        const Json answer = ask("ha-maintenance-start", services);
        EXPECT_EQ(answer["result"], 0);
        return answer["text"].get<std::string>().find("safely") != std::string::npos;
    };
    EXPECT_FALSE(is_safe({"dhcp4"}));
    EXPECT_EQ(state("dhcp6"), "load-balancing");
    EXPECT_TRUE(is_safe({"dhcp6"}));
    EXPECT_EQ(ask("ha-maintenance-cancel", {})["result"], 0);
    EXPECT_EQ(state("dhcp6"), "load-balancing");
    EXPECT_TRUE(is_safe({}));
    EXPECT_EQ(state("dhcp4"), "partner-in-maintenance");
    EXPECT_EQ(state("dhcp6"), "partner-in-maintenance");
}

TEST_F(TwoServices, DoNotCallAPartnerSafeToStopIfDhcp6CannotMove) {
    frontend.join_pair();
    frontend.relationship_of(Family::V6).set_disabled(true);
    frontend.look();
    EXPECT_EQ(ask("ha-maintenance-start", {})["result"], 1);
}

}  // namespace
}  // namespace leasehold
