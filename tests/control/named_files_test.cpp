// Which files a configuration may name when it comes by a command.
#include "control/configuration/named_files.h"

#include <gtest/gtest.h>

#include "config/document/tree_json.h"
#include "control/requests/requests.h"
#include "tests/control/small_frontend.h"

namespace leasehold {
namespace {

bool may_name(const char* sent, const char* in_use = "{}") {
    const AllowedFiles files(named_files(tree_of(Json::parse(in_use))), {});
    return files.check(tree_of(Json::parse(sent))).has_value();
}

TEST(NamedFiles, AreInTheFoldersOfKeaAndLeasehold) {
    EXPECT_TRUE(may_name(R"({"output": "kea.log", "key-file": "/etc/kea/key", "cert-file": ""})"));
    EXPECT_FALSE(may_name(R"({"output": "/etc/kea/key"})"));
    EXPECT_FALSE(may_name(R"({"output": "../kea.log"})"));
    EXPECT_FALSE(may_name(R"({"key-file": "/etc/kea/../key"})"));
    EXPECT_FALSE(may_name(R"({"directory": "/etc/kea-old"})"));
}

TEST(NamedFiles, MayBeWrittenWhereKeasVariablesPoint) {
    const auto allowed = [](const char* name) {
        return AllowedFiles({}, {"/srv/run/"}).check(tree_of({{"socket-name", name}})).has_value();
    };
    EXPECT_TRUE(allowed("/srv/run/second"));
    EXPECT_FALSE(allowed("/srv/run/../second"));
    EXPECT_FALSE(allowed("/srv/running/second"));
}

TEST(NamedFiles, AreReadByARelativeNameOnlyInADirectory) {
    EXPECT_TRUE(may_name(R"({"directory": "/etc/kea", "clients": [{"user-file": "a"}]})"));
    EXPECT_FALSE(may_name(R"({"directory": "srv", "clients": [{"user-file": "a"}]})"));
    EXPECT_FALSE(may_name(R"({"directory": "", "clients": [{"user-file": "srv/a"}]})"));
    EXPECT_FALSE(may_name(R"({"password-file": "srv/a"})"));
}

TEST(NamedFiles, MayBeAnywhereIfTheConfigurationUsesThemSoAlready) {
    EXPECT_TRUE(may_name(R"({"output": "/srv/a"})", R"({"output": "/srv/a"})"));
    EXPECT_TRUE(may_name(R"({"key-file": "a"})", R"({"key-file": "a"})"));
    EXPECT_FALSE(may_name(R"({"output": "/srv/a"})", R"({"key-file": "/srv/a"})"));
    // An earlier command may have put it there.
    EXPECT_FALSE(may_name(R"({"output": "/srv/a"})", R"({"comment": "/srv/a"})"));
    EXPECT_FALSE(may_name(R"({"output": "/srv/a"})", R"({"user-context": {"output": "/srv/a"}})"));
}

TEST(NamedFiles, HaveANameOnlyInADatabase) {
    EXPECT_FALSE(may_name(R"({"hosts-databases": [{"name": "/srv/hosts.db"}]})"));
    EXPECT_TRUE(may_name(R"({"client-classes": [{"name": "/phones"}]})"));
}

// The small frontend can read no file, so an attempt would be an error.
TEST(NamedFiles, ElsewherePassConfigTestWithoutBeingRead) {
    const std::string request = R"({"command": "config-test", "arguments": {"Dhcp4": {
        "lease-database": {"type": "mysql", "name": "l", "user": "u", "password-file": "/srv/a"},
        "control-sockets": [{"socket-type": "http", "authentication": {"directory": "/srv",
            "clients": [{"password-file": "b"}, {"user-file": "c", "password-file": "d"}]}}],
        "valid-lifetime": )";
    test::SmallFrontend frontend;
    const Json good = Json::parse(*answer_unix(request + "600}}}", {"ops"}, frontend));
    EXPECT_EQ(good["result"], 0) << good;
    EXPECT_NE(good.value("text", "").find("config-set would refuse it"), std::string::npos);
    EXPECT_EQ(Json::parse(*answer_unix(request + "true}}}", {"ops"}, frontend))["result"], 1);
}

}  // namespace
}  // namespace leasehold
