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

    test::SmallFrontend frontend;
};

TEST_F(TwoServices, AreStoppedAndStartedOnlyTogether) {
    for (const char* service : {"dhcp4", "dhcp6"}) {
        for (const char* command : {"dhcp-disable", "shutdown"}) {
            EXPECT_EQ(ask(command, {service})["result"], 1);
            const Json request{{"command", command}, {"service", {service}}};
            EXPECT_EQ(Json::parse(*answer_unix(request.dump(), {"ops"}, frontend))["result"], 1);
        }
    }
    EXPECT_TRUE(frontend.service.on(frontend.now));
    EXPECT_EQ(frontend.exit_value(), std::nullopt);
    EXPECT_EQ(ask("dhcp-disable", {"dhcp6", "dhcp4"})["result"], 0);
    EXPECT_EQ(ask("dhcp-enable", {"dhcp4"})["result"], 1);
    EXPECT_FALSE(frontend.service.on(frontend.now));
    EXPECT_EQ(ask("dhcp-enable", {})["result"], 0);
    EXPECT_TRUE(frontend.service.on(frontend.now));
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

TEST_F(TwoServices, TakeNoOrderForDhcp6InTheRelationshipOfDhcp4) {
    frontend.join_pair();
    EXPECT_EQ(ask("ha-maintenance-notify", {"dhcp6"})["result"], 1);
    EXPECT_NE(frontend.relationships[0].state(), HaState::InMaintenance);
    EXPECT_EQ(ask("ha-maintenance-notify", {"dhcp4"})["result"], 0);
    EXPECT_EQ(frontend.relationships[0].state(), HaState::InMaintenance);
}

}  // namespace
}  // namespace leasehold
