// The tree that a loaded configuration keeps, and what becomes of it when a command edits it.
#include "config/written.h"

#include <gtest/gtest.h>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

/// The tree of this file, with one entry of Dhcp4 set by a command.
LoadedConfig with_entry(const std::string& file, const char* key, const nlohmann::json& value) {
    ConfigTree tree = config_test::parse(file).configs.written->tree();
    tree.root.find("Dhcp4")->set(key, tree_of(value, tree.origins.add("the command")));
    return compile_config(std::move(tree));
}

TEST(WrittenConfig, LoadsAgainWithTheUnquotedTextsOfYaml) {
    const LoadedConfig loaded = with_entry(
        "Dhcp4: {subnet4: [{id: 1, subnet: 192.0.2.0/24, interface: 12}]}", "valid-lifetime", 60);
    ASSERT_EQ(config_test::texts(loaded.errors), "");
    EXPECT_EQ(loaded.configs.v4->subnets.at(0).interface, "12");
    EXPECT_EQ(loaded.configs.v4->subnets.at(0).lifetimes.standard, 60U);
}

TEST(WrittenConfig, NamesTheOriginOfEachNodeInErrors) {
    const LoadedConfig loaded = with_entry(
        "Dhcp4:\n"
        "  shared-networks:\n"
        "    - {name: floor, subnet4: [{id: 1, subnet: 192.0.2.0/24}]}\n",
        "subnet4", {{{"id", 1}, {"subnet", "198.51.100.0/24"}}});
    ASSERT_EQ(loaded.errors.size(), 1U);
    const std::string error = loaded.errors[0].text();
    EXPECT_TRUE(error.starts_with("the command: Dhcp4/subnet4[0]/id: ")) << error;
    EXPECT_NE(error.find("test.conf:3"), std::string::npos) << error;
}

TEST(WrittenConfig, RefusesATextOfACommandThatCannotBeStored) {
    const LoadedConfig loaded = with_entry("Dhcp4: {}", "comment", std::string("a\0b", 3));
    EXPECT_NE(config_test::texts(loaded.errors).find("has a NUL"), std::string::npos);
}

TEST(WrittenConfig, KeepsTheSecretsOfACommandOutOfErrors) {
    const LoadedConfig loaded =
        with_entry("Dhcp4: {}", "lease-database",
                   {{"type", "mysql"}, {"name", "l"}, {"user", "u"}, {"password", 77712345}});
    ASSERT_FALSE(loaded.errors.empty());
    EXPECT_EQ(config_test::texts(loaded.errors).find("77712345"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
