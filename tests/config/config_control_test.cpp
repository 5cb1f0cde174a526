#include "tests/config/parsing.h"

namespace leasehold {
namespace {

using namespace config_test;

const std::string kOwnDatabase = "{type: mysql, name: config, user: dhcp, host: '2001:db8::568'}";
const std::string kFromOwn = "config-control: {config-databases: [" + kOwnDatabase + "]}";
const std::string kFromLeases = "config-control: {use-lease-database: true}";

bool is_refused_with(const std::string& text, std::string_view words) {
    return errors(text).find(words) != std::string::npos;
}

TEST(ConfigControlDatabase, ReadsOneDatabase) {
    const Settings usual = loaded("Dhcp4: {" + kFromOwn + "}\n");
    EXPECT_TRUE(usual.follows_database);
    EXPECT_EQ(usual.config_control.value().database.host, "2001:db8::568");
    EXPECT_EQ(usual.config_control.value().fetch_wait_s, 1U);
    const Settings manual = loaded6("Dhcp6: {config-control: {config-databases: [" + kOwnDatabase +
                                    "], config-fetch-wait-time: 0}}\n");
    EXPECT_EQ(manual.config_control.value().fetch_wait_s, 0U);
}

TEST(ConfigControlDatabase, CanBeTheLeaseDatabase) {
    const Settings settings = loaded(
        "Dhcp4: {lease-database: {type: postgresql, name: a, user: b}, " + kFromLeases + "}\n");
    EXPECT_EQ(settings.config_control.value().database, settings.lease_database);
    EXPECT_TRUE(is_refused_with(
        "Dhcp4: {lease-database: {type: memfile, persist: false}, " + kFromLeases + "}\n",
        "the leases are in memory"));
}

TEST(ConfigControlDatabase, PrefersItsOwnPasswordToThatOfTheEnvironment) {
    const auto password = [](const std::string& own) {
        const std::string text =
            "Dhcp4: {config-control: {config-databases: [{type: mysql, name: a, user: b" + own +
            "}]}}\n";
        return loaded(text, {}, {{"LEASEHOLD_DB_PASSWORD", "outer"}})
            .config_control.value()
            .database.password;
    };
    EXPECT_EQ(password(""), "outer");
    EXPECT_EQ(password(", password: inner"), "inner");
}

TEST(ConfigControlDatabase, RefusesAnythingButOneWritableDatabase) {
    const auto with = [](const std::string& entries, const std::string& more = "") {
        return "Dhcp4: {config-control: {config-databases: [" + entries + "]" + more + "}}\n";
    };
    EXPECT_TRUE(is_refused_with(with(kOwnDatabase + ", " + kOwnDatabase), "expected one database"));
    EXPECT_TRUE(is_refused_with(with(kOwnDatabase, ", use-lease-database: true"), "keep one"));
    EXPECT_TRUE(is_refused_with(with("{type: memfile}"), "postgresql, mysql or sqlite"));
    EXPECT_TRUE(is_refused_with(with("{name: a}"), "postgresql, mysql or sqlite"));
    EXPECT_TRUE(is_refused_with(with("{type: sqlite, name: a, readonly: true}"), "readonly"));
}

TEST(ConfigControlDatabase, ReadsATagForEachFamily) {
    const Parsed both = parse("Dhcp4: {server-tag: ' East ', " + kFromLeases +
                              "}\nDhcp6: {server-tag: ALL, " + kFromLeases + "}\n");
    ASSERT_EQ(texts(both.errors), "");
    EXPECT_EQ(both.config->server_tag, "east");
    EXPECT_EQ(both.config6->server_tag, "");
    EXPECT_TRUE(is_refused_with("Dhcp4: {server-tag: 'a,b', " + kFromLeases + "}\n", "commas"));
}

TEST(ConfigControlDatabase, IsChosenByEachFamilyButIsTheSameForBoth) {
    const Parsed one = parse("Dhcp4: {}\nDhcp6: {" + kFromOwn + "}\n");
    ASSERT_EQ(texts(one.errors), "");
    EXPECT_FALSE(one.config->follows_database);
    EXPECT_TRUE(one.config6->follows_database);
    EXPECT_TRUE(one.configs.process->config_control);
    EXPECT_TRUE(is_refused_with("Dhcp4: {" + kFromLeases + "}\nDhcp6: {" + kFromOwn + "}\n",
                                "make them equal"));
}

TEST(ConfigControlDatabase, HasNoEffectWithoutADatabase) {
    const std::string text = "Dhcp4: {server-tag: 'a,b', config-control: {config-databases: []}}\n";
    const Settings settings = loaded(text);
    EXPECT_FALSE(settings.follows_database);
    EXPECT_FALSE(settings.config_control);
    EXPECT_EQ(settings.server_tag, "");
    EXPECT_NE(notes(text).find("server-tag: has no effect"), std::string::npos);
    EXPECT_EQ(notes("Dhcp4: {config-control: {config-fetch-wait-time: 30}}\n"), "");
}

}  // namespace
}  // namespace leasehold
