// No answer to a read-only user, and no log line, depends on a secret.
#include "control/caller.h"

#include <gtest/gtest.h>

#include "control/requests/requests.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

Json configuration_with(const std::string& secret) {
    const Json database{{"type", "mysql"}, {"name", "n"}, {"user", "u"}, {"password", secret}};
    const Json context{{"secret", {secret}},
                       {"key", {{secret, 1}}},
                       {"db_password", secret},
                       {"Password", secret},
                       {"dbpass", secret},
                       {"dbpwd", secret},
                       {"apitoken", secret},
                       {"db_pass_prod", secret},
                       {"api_key_prod", secret},
                       {"token_v2", secret},
                       {"dsn", "host=db password = 'a " + secret + "' port=1"},
                       {"uri", "postgresql://u:" + secret + "@h/db?password=" + secret},
                       {"odd", "https://u:" + secret + "_pw=" + secret + "@h/"},
                       {"quoted", R"({"token": ")" + secret + R"("})"},
                       {"ipam", {"https://dhcp:" + secret + "@ipam.example/"}},
                       {"street", "High Street"}};
    const Json subnet{{"id", 1}, {"subnet", "192.0.2.0/24"}, {"user-context", context}};
    return {{"Dhcp4",
             {{"hosts-databases", Json::array({database})},
              {"cluster", {{"key", "sixteen octets and " + secret}}},
              {"subnet4", Json::array({subnet})}}}};
}

std::string answer_to(test::SmallFrontend& frontend, Role role, const std::string& command,
                      const Json& arguments) {
    const Json request{{"command", command}, {"arguments", arguments}};
    return *answer_unix(request.dump(), {"ops", role}, frontend);
}

/// All that somebody without the role admin learns of this configuration.
std::string seen_of(const Json& configuration) {
    test::SmallFrontend frontend;
    std::string seen = answer_to(frontend, Role::Admin, "config-set", configuration);
    for (const char* command : {"config-get", "config-hash-get", "subnet4-get"}) {
        seen += answer_to(frontend, Role::ReadOnly, command, {{"id", 1}});
    }
    return seen + frontend.logged.at(0);
}

TEST(Secrets, ChangeNoAnswerNoHashAndNoLogLine) {
    const std::string seen = seen_of(configuration_with("winter26"));
    EXPECT_EQ(seen, seen_of(configuration_with("summer2026")));
    EXPECT_NE(seen.find("High Street"), std::string::npos) << seen;
}

TEST(Secrets, LeaveTheHashSensitiveToWhatStandsBesideThem) {
    const auto hash_of = [](const Json& configuration) {
        test::SmallFrontend frontend;
        return Json::parse(answer_to(frontend, Role::Admin, "config-set", configuration))
            .at("arguments");
    };
    Json changed = configuration_with("winter26");
    changed["Dhcp4"]["hosts-databases"][0]["name"] = "another";
    EXPECT_NE(hash_of(changed), hash_of(configuration_with("winter26")));
}

TEST(Secrets, ReachNoLogUnderAnyWrongKeyword) {
    for (const char* keyword : {"db_pasword", "kennwort", "basic-auth-pw"}) {
        for (const Json& value : {Json("winter26"), Json::array({"winter26"})}) {
            test::SmallFrontend frontend;
            answer_to(frontend, Role::Admin, "config-set",
                      {{"Dhcp4", {{"lease-database", {{"type", "mysql"}, {keyword, value}}}}}});
            EXPECT_EQ(frontend.logged.at(0).find("winter26"), std::string::npos) << keyword;
        }
    }
}

TEST(Secrets, AreNotReplacedByTheirStars) {
    const Json context = configuration_with("winter26")["Dhcp4"]["subnet4"][0]["user-context"];
    for (const auto& [key, value] : context.items()) {
        const Json sent{{"user-context", {{key, value}}}};
        EXPECT_FALSE(has_hidden_secrets(sent)) << key;
        EXPECT_EQ(has_hidden_secrets(without_secrets(sent)), key != "street") << key;
    }
}

}  // namespace
}  // namespace leasehold
