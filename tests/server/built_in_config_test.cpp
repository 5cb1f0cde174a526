#include "server/built_in_config.h"

#include <gtest/gtest.h>

#include "config/load.h"
#include "domain/config.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

Configs built_in_configs(const BuiltInOptions& options) {
    const LoadedConfig loaded = compile_config(built_in_config(options).value());
    EXPECT_TRUE(loaded.errors.empty()) << loaded.errors.front().text();
    return loaded.configs;
}

DatabaseConfig database_at(const std::string& url) {
    return built_in_configs({url}).process->config_control.value().database;
}

TEST(BuiltInConfig, ReadsEachKindOfUrl) {
    const DatabaseConfig postgres =
        database_at("postgresql://a%40b@[2001:db8::1]:5433/dhcp?sslmode=require&connect-timeout=9");
    EXPECT_EQ(postgres.type, DatabaseType::Postgres);
    EXPECT_EQ(std::tie(postgres.user, postgres.host, postgres.port, postgres.name),
              std::tuple("a@b", "2001:db8::1", 5433, "dhcp"));
    EXPECT_EQ(postgres.tls.mode, SslMode::Require);
    EXPECT_EQ(postgres.connect_timeout_s, 9U);
    const DatabaseConfig mysql = database_at("mysql://db1,db2:3307");
    EXPECT_EQ(mysql.type, DatabaseType::MySql);
    EXPECT_EQ(std::tie(mysql.user, mysql.host, mysql.name),
              std::tuple("leasehold", "db1,db2:3307", "leasehold"));
    EXPECT_EQ(database_at("sqlite:/data/a%20b").name, "/data/a b");
    EXPECT_EQ(database_at("sqlite:///data/100%").name, "/data/100%");
}

TEST(BuiltInConfig, RefusesAWrongUrlWithoutRepeatingAPassword) {
    for (const char* url :
         {"postgresql://u:hunter2@db/n", "postgresql://u:hunter2/?@x@db/n", "mysql://u:hunter2/n",
          "mysql://db/n?password=hunter2", "mysql://db/n?hunter2", "oracle://u:hunter2@db",
          "sqlite:", "hunter2"}) {
        const auto tree = built_in_config({url});
        ASSERT_FALSE(tree) << url;
        EXPECT_EQ(tree.error().message.find("hunter2"), std::string::npos) << url;
    }
}

TEST(BuiltInConfig, ServesEverythingUnlessItIsNarrowed) {
    const Configs all = built_in_configs({"sqlite:/a"});
    EXPECT_EQ(all.v4->interfaces.choices.at(0).name, "*");
    EXPECT_TRUE(all.v6->follows_database);
    EXPECT_EQ(all.process->control_sockets.at(0).path, "/run/kea/kea4-ctrl-socket");
    const Configs some = built_in_configs(
        {"sqlite:/a", {Family::V4, Family::V6}, {"eth0/192.0.2.1"}, "udp", "East"});
    EXPECT_TRUE(some.v4->interfaces.choices.at(0).address);
    EXPECT_FALSE(some.v6->interfaces.choices.at(0).address);
    EXPECT_FALSE(some.v4->interfaces.raw_sockets);
    EXPECT_EQ(some.v6->server_tag, "east");
    EXPECT_EQ(built_in_configs({"sqlite:/a", {Family::V6}}).v4, nullptr);
}

}  // namespace
}  // namespace leasehold
