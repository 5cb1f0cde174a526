// Tools that send a part of a configuration, or subnets without their ids.
#include "control/configuration/left_out.h"

#include <gtest/gtest.h>

#include "control/requests/requests.h"
#include "tests/config/parsing.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

const char* const kInUse =
    "Dhcp4:\n"
    "  shared-networks: [{name: floor, subnet4: [{id: 7, subnet: 203.0.113.0/24}]}]\n"
    "  subnet4: [{id: 1, subnet: 192.0.2.0/24}, {id: 2, subnet: 198.51.100.0/24}]\n";

void give_ids(Json& dhcp, const char* in_use) {
    ConfigNode tree = tree_of(dhcp);
    keep_ids(tree, config_test::loaded(in_use));
    dhcp = json_of(tree);
}

/// The subnets of a section without the ids that these subnets need not have, as the command sends
/// it; the answer has them.
Json kept(const std::string& subnets, const char* in_use = kInUse) {
    Json dhcp{{"subnet4", Json::parse(subnets)}};
    give_ids(dhcp, in_use);
    Json ids = Json::array();
    for (const Json& subnet : dhcp["subnet4"]) ids.push_back(subnet.value("id", Json()));
    return ids;
}

TEST(KeptIds, AreThoseThatThePrefixesHaveWhereverTheyStand) {
    EXPECT_EQ(kept(R"([{"subnet": "10.0.0.0/16"}, {"subnet": "198.51.100.0/24"},
                       {"subnet": "192.0.2.0/24"}, {"subnet": "203.0.113.0/24"}])"),
              Json::parse("[3, 2, 1, 7]"));
}

TEST(KeptIds, LeaveWhatIsSaidAndTakeNoneTwice) {
    EXPECT_EQ(kept(R"([{"id": 1, "subnet": "198.51.100.0/24"}, {"subnet": "192.0.2.0/24"},
                       {"id": 3, "subnet": "10.0.0.0/16"}, {"id": 0, "subnet": "10.1.0.0/16"}])"),
              Json::parse("[1, 4, 3, 5]"));
}

TEST(KeptIds, AreCountedAsInAFileWhereNoSubnetIsKnown) {
    EXPECT_EQ(kept(R"([{"subnet": "10.0.0.0/16"}, {"subnet": "10.1.0.0/16"}])"),
              Json::parse("[null, null]"));
}

TEST(KeptIds, ReachIntoSharedNetworks) {
    Json dhcp = Json::parse(
        R"({"shared-networks": [{"subnet4": [{"subnet": "192.0.2.0/24"}]}], "subnet4": []})");
    give_ids(dhcp, kInUse);
    EXPECT_EQ(dhcp["shared-networks"][0]["subnet4"][0]["id"], 1);
}

TEST(KeptIds, OverlookWhatIsNoSubnet) {
    for (const char* odd : {R"({"subnet4": 7})", R"({"subnet4": [7, {"subnet": 7}, {"id": "x"}]})",
                            R"({"shared-networks": [{}, 7], "subnet4": [{"subnet": "10"}]})"}) {
        Json dhcp = Json::parse(odd);
        const Json before = dhcp;
        give_ids(dhcp, kInUse);
        EXPECT_EQ(dhcp, before);
    }
}

constexpr const char* kWhole =
    "Dhcp4:\n"
    "  control-socket: {socket-type: unix, socket-name: /run/leasehold/socket}\n"
    "  lease-database: {type: postgresql, name: leases, user: dhcp}\n"
    "  valid-lifetime: 600\n";

Json completed(const Json& dhcp) {
    ConfigNode sent = tree_of({{"Dhcp4", dhcp}});
    keep_settings(sent, config_test::parse(kWhole).configs.written->root());
    return json_of(sent).at("Dhcp4");
}

TEST(KeptSettings, AreTheControlSocketsAndWhatNeedsARestart) {
    const Json dhcp = completed({{"subnet4", Json::array()}});
    EXPECT_EQ(dhcp, Json::parse(R"({"subnet4": [],
        "control-socket": {"socket-type": "unix", "socket-name": "/run/leasehold/socket"},
        "lease-database": {"type": "postgresql", "name": "leases", "user": "dhcp"}})"));
}

TEST(KeptSettings, AreNotThoseThatTheCommandHas) {
    const Json sent{{"control-sockets", Json::array()}, {"lease-database", {{"type", "memfile"}}}};
    EXPECT_EQ(completed(sent), sent);
}

class KeptSockets : public testing::Test {
  protected:
    void load(const std::string& file) {
        frontend_.file = file;
        ASSERT_TRUE(frontend_.reload());
    }
    Json send(const std::string& command, const Json& arguments = Json::object()) {
        const Json request{{"command", command}, {"arguments", arguments}};
        Json answer = Json::parse(answer_unix(request.dump(), {}, frontend_).value());
        EXPECT_EQ(answer["result"], 0) << answer;
        return answer["arguments"];
    }
    std::vector<ControlSocketConfig> sockets() const {
        return frontend_.configs().process->control_sockets;
    }
    static Json listening_at(int port) {
        return {{"control-sockets", {{{"socket-type", "http"}, {"socket-port", port}}}}};
    }

    test::SmallFrontend frontend_;
};

constexpr const char* kWithAgent =
    "Dhcp4: {control-socket: {socket-type: unix, socket-name: kea4}}\n"
    "Control-agent: {http-port: 8001, authentication: {clients: [{user: a, password: secret}]}}\n";

TEST_F(KeptSockets, AreThoseOfAControlAgentWithItsPasswords) {
    load(kWithAgent);
    const auto before = sockets();
    ASSERT_EQ(before.size(), 2U);
    send("config-set", send("config-get"));
    EXPECT_EQ(sockets(), before);
    send("interface-add", {{"interfaces", {"eth0"}}});
    EXPECT_EQ(sockets(), before);
    send("config-write");
    send("config-reload");
    EXPECT_EQ(sockets(), before);
}

TEST_F(KeptSockets, ComeBackInWhatConfigWriteWrote) {
    load(kWithAgent);
    send("config-write");
    Json written = Json::parse(frontend_.file);
    written["Control-agent"]["http-port"] = 8002;
    send("config-set", written);
    EXPECT_EQ(std::ranges::count(sockets(), 8002, &ControlSocketConfig::port), 1);
}

TEST_F(KeptSockets, AreShownToWhoeverAsksTheControlAgent) {
    load(kWithAgent);
    const auto shows_agent = [&](const char* request) {
        const Json answer = Json::parse(answer_http(request, {}, frontend_).value().body);
        return answer[0]["arguments"].contains("Control-agent");
    };
    EXPECT_TRUE(shows_agent(R"({"command": "config-get"})"));
    EXPECT_FALSE(shows_agent(R"({"command": "config-get", "service": ["dhcp4"]})"));
}

TEST(ConfigSet, ForOneServiceUndoesNoChangeOfTheOther) {
    test::SmallFrontend frontend;
    frontend.file = "Dhcp4: {}\nDhcp6: {}\n";
    ASSERT_TRUE(frontend.reload());
    const auto send = [&](const char* command, const char* service, const Json& arguments) {
        const Json request{{"command", command}, {"service", {service}}, {"arguments", arguments}};
        return Json::parse(answer_http(request.dump(), {}, frontend).value().body)[0];
    };
    const Json shown = send("config-get", "dhcp4", Json::object())["arguments"];
    const Json changed{{"Dhcp6", {{"subnet6", {{{"id", 6}, {"subnet", "2001:db8::/64"}}}}}}};
    EXPECT_EQ(send("config-set", "dhcp4", changed)["result"], 1);
    EXPECT_EQ(send("config-set", "dhcp6", changed)["result"], 0);
    EXPECT_EQ(send("config-set", "dhcp4", shown)["result"], 0);
    EXPECT_NE(frontend.configs().v6->subnet(6), nullptr);
}

TEST_F(KeptSockets, AreNotThatOfAnAgentWhosePlaceTheCommandTakes) {
    load(kWithAgent);
    send("config-set", {{"Dhcp4", listening_at(8002)}});
    EXPECT_EQ(sockets().size(), 2U);
    send("config-set", {{"Dhcp4", listening_at(8001)}});
    EXPECT_EQ(sockets().size(), 1U);
}

TEST_F(KeptSockets, ChangeForBothFamiliesWhenOneSectionNamesThem) {
    load(Json{{"Dhcp4", listening_at(8001)}, {"Dhcp6", Json::object()}}.dump());
    send("config-set", {{"Dhcp4", listening_at(8002)}, {"Dhcp6", Json::object()}});
    EXPECT_EQ(sockets().at(0).port, 8002);
    send("config-set", {{"Dhcp6", listening_at(8003)}});
    EXPECT_EQ(sockets().at(0).port, 8003);
    send("config-set", {{"Dhcp4", Json::object()}});
    EXPECT_EQ(sockets().at(0).port, 8003);
}

}  // namespace
}  // namespace leasehold
