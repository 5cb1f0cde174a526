// The answer of config-get as Stork reads it, and as a frontend loads it again.
#include <gtest/gtest.h>

#include "control/configuration/config_hash.h"
#include "control/requests/requests.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

/// The frontend "a", which hears of these others.
struct SeenByStork {
    test::SmallFrontend frontend;

    SeenByStork(const std::string& more, const std::vector<std::string>& others) {
        frontend.host_name = "a";
        frontend.file =
            "Dhcp4: {lease-database: {type: postgresql, name: l, user: u}, " + more + "}";
        EXPECT_TRUE(frontend.reload());
        frontend.relationships.emplace_back(relationships_of(*frontend.configs().v4, {}).at(0), "a",
                                            frontend.now);
        frontend.members.push_back({"a", {Ip::v4(0xc0000201), 7946}, 1, MemberState::Alive, true});
        for (const std::string& name : others) {
            Member& member = frontend.members.emplace_back(frontend.members[0]);
            member.name = name;
            member.report.parts = {frontend.relationships[0].part()};
            member.report.parts[0].name = name_hash(name);
        }
    }

    Json ask(const std::string& command, const Json& arguments = Json::object()) {
        const Json request{{"command", command}, {"arguments", arguments}};
        return Json::parse(*answer_unix(request.dump(), {"stork"}, frontend));
    }

    /// "one=primary a*=backup": the star marks this-server-name.
    std::string roles() {
        const Json shown = ask("config-get")["arguments"]["Dhcp4"];
        std::string text;
        for (const Json& hook : shown["hooks-libraries"]) {
            if (hook["library"] != "libdhcp_ha.so") continue;
            const Json& relationship = hook["parameters"]["high-availability"][0];
            for (const Json& peer : relationship["peers"]) {
                EXPECT_TRUE(peer.at("url").is_string());
                text += (text.empty() ? "" : " ") + peer.value("name", "") +
                        (peer["name"] == relationship.at("this-server-name") ? "*=" : "=") +
                        peer.value("role", "");
            }
        }
        return text;
    }

    void expect_that_it_comes_back_unchanged() {
        const auto before = frontend.configs();
        Json shown = ask("config-get")["arguments"];
        EXPECT_EQ(shown["hash"], config_hash(before));
        const Json answer = ask("config-set", shown);
        ASSERT_EQ(answer["result"], 0) << answer;
        EXPECT_EQ(answer["arguments"]["hash"], shown["hash"]);
        shown.erase("hash");
        frontend.file = shown.dump();
        ASSERT_TRUE(frontend.reload());
        EXPECT_EQ(frontend.configs().v4->high_availability, before.v4->high_availability);
    }
};

TEST(ShownForTools, IsAPairWithBackupsForAClusterWithoutHighAvailability) {
    EXPECT_EQ(SeenByStork("", {}).roles(), "");
    EXPECT_EQ(SeenByStork("", {"b", "c"}).roles(), "a*=primary b=secondary c=backup");
    SeenByStork third("", {"1", "2"});
    EXPECT_EQ(third.roles(), "1=primary 2=secondary a*=backup");
    third.expect_that_it_comes_back_unchanged();
}

TEST(ShownForTools, HasOneSecondaryAndThisServerAmongThePeers) {
    SeenByStork extra(R"(hooks-libraries: [{library: libdhcp_ha.so, parameters: {high-availability:
        [{mode: load-balancing, peers: [{name: two, role: secondary, url: 'http://192.0.2.2/'},
                                        {name: three, role: secondary, url: 'http://192.0.2.3/'},
                                        {name: one, role: primary, url: 'http://192.0.2.4/'}]}]}}])",
                      {});
    EXPECT_EQ(extra.roles(), "two=secondary three=backup one=primary a*=backup");
    // An earlier release, which would take "three" for a backup, refuses this url.
    EXPECT_NE(extra.ask("config-get").dump().find(R"("gossip+http://192.0.2.3/")"),
              std::string::npos);
    extra.expect_that_it_comes_back_unchanged();
}

TEST(ShownForTools, HasTheFullNamesOfLogs) {
    SeenByStork seen(
        "loggers: [{name: kea-dhcp4, output_options: [{output: stdout}, {output: a.log}]}]", {});
    const std::string shown = seen.ask("config-get").dump();
    EXPECT_NE(shown.find(R"("output":"/var/log/kea/a.log")"), std::string::npos) << shown;
    EXPECT_NE(shown.find(R"("output":"stdout")"), std::string::npos) << shown;
}

}  // namespace
}  // namespace leasehold
