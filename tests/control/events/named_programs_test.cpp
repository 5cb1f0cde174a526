// Which programs and secrets a configuration may name when it comes by a command.
#include <gtest/gtest.h>

#include "config/document/tree_json.h"
#include "control/configuration/named_files.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

const Json kWithPrograms = Json::parse(R"({"Dhcp4": {
    "event-subscribers": [{"name": "a", "program": "/opt/a", "arguments": ["x", "y"]},
                          {"name": "b", "url": "https://b/", "secret-file": "/etc/leasehold/b"}],
    "packet-hook": {"program": "/opt/hook"},
    "hooks-libraries": [
        {"library": "/usr/lib/libdhcp_run_script.so", "parameters": {"name": "/opt/script"}},
        {"library": "libdhcp_legal_log.so", "parameters": {"path": "/srv", "prerotate": "/opt/r"}},
        {"library": "libdhcp_legal_log.so",
         "parameters": {"type": "mysql", "host": "db", "password-file": "/etc/kea/p"}}]},
    "Dhcp6": {"packet-hook": {"socket": "/run/leasehold/hook"}}})");

std::string refusal_after(const std::string& pointer, const Json& value) {
    Json sent = kWithPrograms;
    sent[Json::json_pointer(pointer)] = value;
    const auto checked = AllowedFiles(named_files(tree_of(kWithPrograms)), {}).check(tree_of(sent));
    return checked ? "" : checked.error().message;
}

TEST(NamedPrograms, MayBeKeptOrRemovedWhileOtherSettingsChange) {
    const std::pair<std::string, Json> changes[] = {
        {"/Dhcp4/event-subscribers/0/max-batch", 5},
        {"/Dhcp4/event-subscribers/2", {{"name", "c"}, {"url", "https://c/"}, {"secret", "s"}}},
        {"/Dhcp4/event-subscribers", Json::array()},
        {"/Dhcp4/packet-hook/arguments", Json::array()},
        {"/Dhcp4/packet-hook/on-failure", "drop"},
        {"/Dhcp4/hooks-libraries/0/library", "libdhcp_run_script.so"},
        {"/Dhcp4/hooks-libraries/1/parameters", {{"path", "/var/lib/kea"}, {"prerotate", ""}}},
        {"/Dhcp4/hooks-libraries/2/parameters/name", "legal"},
    };
    for (const auto& [pointer, value] : changes) EXPECT_EQ(refusal_after(pointer, value), "");
}

TEST(NamedPrograms, CannotBeAddedOrChanged) {
    const Json& first = kWithPrograms["Dhcp4"]["event-subscribers"][0];
    const std::pair<std::string, Json> changes[] = {
        {"/Dhcp4/event-subscribers/0/program", "/var/lib/leasehold/a"},
        {"/Dhcp4/event-subscribers/0/arguments", {"xy"}},
        {"/Dhcp4/event-subscribers/0/arguments", {"x", "y", ""}},
        {"/Dhcp4/event-subscribers/2", first},
        {"/Dhcp6/event-subscribers/0", first},
        {"/Dhcp4/packet-hook/program", "/opt/script"},
        {"/Dhcp4/packet-hook/arguments", {"-c"}},
        {"/Dhcp6/packet-hook/socket", "/run/leasehold/other"},
        {"/Dhcp4/hooks-libraries/0/parameters/name", "other"},
        {"/Dhcp4/hooks-libraries/1/parameters/postrotate", "/opt/r"},
        {"/Dhcp4/hooks-libraries/1/parameters/base-name", "-rf"},
    };
    for (const auto& [pointer, value] : changes) {
        EXPECT_NE(refusal_after(pointer, value).find("may not add or change a program"),
                  std::string::npos)
            << pointer;
    }
}

TEST(NamedPrograms, GiveNoWayToOtherFilesOrTheirSecrets) {
    const std::pair<std::string, Json> changes[] = {
        {"/Dhcp4/event-subscribers/1/url", "https://other/"},
        {"/Dhcp4/event-subscribers/1/proxy", "http://other:3128"},
        {"/Dhcp4/event-subscribers/1/secret-file", "/etc/leasehold/dns.secret"},
        {"/Dhcp4/event-subscribers/1/trust-anchor", "/srv/ca"},
        {"/Dhcp4/hooks-libraries/2/parameters/host", "other"},
        {"/Dhcp4/hooks-libraries/1/parameters", {{"path", "/etc/cron.d"}}},
        {"/Dhcp4/hooks-libraries/1/parameters", {{"path", "/var/log/kea/.."}}},
        {"/Dhcp4/loggers/0/output-options/0/output", "/opt/a"},
    };
    for (const auto& [pointer, value] : changes)
        EXPECT_NE(refusal_after(pointer, value), "") << pointer;
}

struct SubscribersByCommand : testing::Test {
    test::SmallFrontend frontend;

    SubscribersByCommand() {
        frontend.file =
            "Dhcp4: {event-subscribers: [{name: a, program: /opt/a, arguments: [1]}, "
            "{name: b, url: 'https://b/?token=hunter2', secret: whsec_" +
            std::string(32, 'Q') + ", http-headers: [{name: X, value: hunter3}]}]}";
        EXPECT_TRUE(frontend.reload());
    }
    Json ask(const std::string& command, const Json& arguments, Role role = Role::Admin) {
        const Json request{{"command", command}, {"arguments", arguments}};
        return Json::parse(*answer_unix(request.dump(), {"ops", role}, frontend));
    }
};

TEST_F(SubscribersByCommand, SurviveARoundTripButNoChange) {
    Json shown = ask("config-get", Json::object())["arguments"];
    EXPECT_EQ(ask("config-set", shown)["result"], 0);
    shown["Dhcp4"]["event-subscribers"][0]["arguments"] = {"2"};
    shown["Dhcp4"]["event-subscribers"][2] = {{"name", "c"},
                                              {"url", "https://c/"},
                                              {"secret-file", "/srv/s"},
                                              {"trust-anchor", "/srv/t"}};
    EXPECT_EQ(ask("config-set", shown)["result"], 1);
    const Json tested = ask("config-test", shown);
    EXPECT_EQ(tested["result"], 0) << tested;
    EXPECT_NE(tested.value("text", "").find("config-set would refuse it"), std::string::npos);
}

TEST_F(SubscribersByCommand, ShowTheirSecretsOnlyToAnAdmin) {
    ask("config-set", ask("config-get", Json::object())["arguments"]);
    const Json hidden = ask("config-get", Json::object(), Role::ReadOnly)["arguments"];
    const Json section{{"Dhcp4", {{"event-subscribers", hidden["Dhcp4"]["event-subscribers"]}}}};
    EXPECT_EQ(ask("config-set", section)["result"], 1);
    const Json full = ask("config-get", Json::object())["arguments"]["Dhcp4"]["event-subscribers"];
    ask("config-test", {{"Dhcp4", {{"event-subscribers", full}}}});
    for (const std::string& text : {hidden.dump(), frontend.logged.back()}) {
        EXPECT_NE(text.find("https://b/"), std::string::npos) << text;
        EXPECT_EQ(text.find("hunter"), std::string::npos) << text;
        EXPECT_EQ(text.find("QQQQ"), std::string::npos) << text;
    }
}

}  // namespace
}  // namespace leasehold
