// Splitting a configuration into objects, laying objects over a file, and checking a change.
#include "config/objects/merge.h"

#include "base/text.h"
#include "config/objects/check_change.h"
#include "config/objects/shared_globals.h"
#include "tests/config/parsing.h"

namespace leasehold::config_test {
namespace {

using nlohmann::json;

constexpr auto kWholeFile = R"(
Dhcp4:
  lease-database: {type: memfile, persist: false}
  valid-lifetime: 600
  compatibility: {ignore-rai-link-selection: true}
  dhcp-ddns: {enable-updates: false, server-port: 5300}
  option-def: [{name: site, code: 222, type: string}]
  option-data: [{name: domain-name-servers, data: 192.0.2.53}, {name: site, data: east}]
  client-classes: [{name: z}, {name: a, test: member('z')}]
  shared-networks: [{name: floor, subnet4: [{subnet: 10.1.0.0/24}]}]
  subnet4:
    - subnet: 10.2.0.0/24
      reservations: [{hw-address: '02:00:00:00:00:0A', ip-address: 10.2.0.9}]
)";
constexpr auto kBareFile = "Dhcp4: {lease-database: {type: memfile, persist: false}}";

ConfigTree file_tree(std::string_view text) {
    const Parsed parsed = parse(text);
    EXPECT_EQ(texts(parsed.errors), "");
    return parsed.configs.written->tree();
}

Config merged_config(std::string_view file, const ConfigObjects& stored, std::string tag = "") {
    auto tree = merge(file_tree(file), objects_for(stored, {{Family::V4, std::move(tag)}}));
    EXPECT_TRUE(tree) << tree.error().message;
    const LoadedConfig result = compile_config(std::move(tree).value());
    EXPECT_EQ(texts(result.errors), "");
    return result.configs.empty() ? Config{} : *result.configs.v4;
}

void put_subnet(Draft& draft, std::uint32_t id, const char* prefix, Tags tags = all_servers(),
                json body = json::object()) {
    body.update({{"id", id}, {"subnet", prefix}});
    draft.put(subnet_key(Family::V4, id), std::move(tags), body);
}

void put_global(Draft& draft, const char* name, const json& value, const char* tag = "all") {
    draft.put(per_tag_key(Family::V4, ObjectKind::Global, name, tag), {tag}, value);
}

class ConfigObjectsTest : public ::testing::Test {
  protected:
    static std::string verdict(const ConfigObjects& before, const Draft& draft) {
        const auto notes = check_change(file_tree(kBareFile), before, draft, [](ConfigTree tree) {
            return compile_config(std::move(tree));
        });
        return notes ? "valid" : notes.error().message;
    }

    const ConfigObjects none_ = {};
    Draft draft_{none_};
};

TEST_F(ConfigObjectsTest, SplitNamesEveryObject) {
    std::string names;
    for (const auto& [key, object] : split(file_tree(kWholeFile).root)) names += key.name + " ";
    EXPECT_EQ(names,
              "compatibility.ignore-rai-link-selection@all dhcp-ddns.enable-updates@all "
              "valid-lifetime@all dhcp4.222@all dhcp4.222@all dhcp4.6@all a z order floor 1 2 "
              "2/hw-address=02:00:00:00:00:0a ");
}

TEST_F(ConfigObjectsTest, ItsObjectsOverTheRestOfAFileMeanTheSameAsTheFile) {
    const ConfigTree whole = file_tree(kWholeFile);
    const std::string rest = json_of(without_objects(whole.root)).dump();
    EXPECT_EQ(rest, R"({"Dhcp4":{"dhcp-ddns":{"server-port":5300},)"
                    R"("lease-database":{"persist":false,"type":"memfile"}}})");
    EXPECT_TRUE(merged_config(rest, split(whole.root)) == *parse(kWholeFile).configs.v4);
}

TEST_F(ConfigObjectsTest, ATagBeatsAllWhichBeatsTheFile) {
    put_global(draft_, "valid-lifetime", 700);
    put_global(draft_, "valid-lifetime", 800, "aa");
    put_global(draft_, "valid-lifetime", 900, "west");
    const auto lifetime = [&](const ConfigObjects& stored, const char* tag) {
        return merged_config(kWholeFile, stored, tag).subnets.at(0).lifetimes.standard;
    };
    EXPECT_EQ(lifetime(none_, "west"), 600U);
    EXPECT_EQ(lifetime(draft_.objects(), "other"), 700U);
    EXPECT_EQ(lifetime(draft_.objects(), "aa"), 800U);
    EXPECT_EQ(lifetime(draft_.objects(), "west"), 900U);
}

TEST_F(ConfigObjectsTest, ASubnetReplacesTheFilesWithItsIdOrPrefix) {
    put_subnet(draft_, 2, "10.2.0.0/23");
    put_subnet(draft_, 30, "10.1.0.0/24");
    put_subnet(draft_, 4, "10.4.0.0/24", {});
    const Config config = merged_config(kWholeFile, draft_.objects());
    ASSERT_EQ(config.subnets.size(), 2U);
    EXPECT_EQ(config.subnet(2)->prefix.length, 23);
    EXPECT_NE(config.subnet(30), nullptr);
    EXPECT_EQ(config.reservations.all().size(), 1U);
}

TEST_F(ConfigObjectsTest, AClassReplacesAllClassesOfTheFile) {
    draft_.put({Family::V4, ObjectKind::Class, "b"}, {"west"}, {{"name", "b"}});
    draft_.put(class_order_key(Family::V4), all_servers(), json::array({"a", "b", "z"}));
    EXPECT_EQ(merged_config(kWholeFile, draft_.objects(), "west").client_class("z"), nullptr);
    EXPECT_NE(merged_config(kWholeFile, draft_.objects(), "east").client_class("z"), nullptr);
}

TEST_F(ConfigObjectsTest, ChangesInMemoryDeleteAndAdd) {
    const ConfigTree tree = file_tree(kWholeFile);
    const ConfigObjects objects = split(tree.root);
    Draft draft(objects);
    draft.erase(subnet_key(Family::V4, 2));
    put_subnet(draft, 9, "10.9.0.0/24", all_servers(), {{"shared-network-name", "floor"}});
    put_global(draft, "valid-lifetime", 600);
    EXPECT_EQ(draft.changes().size(), 2U);
    const LoadedConfig result = compile_config(with_changes(tree, draft.changes()).value());
    ASSERT_EQ(texts(result.errors), "");
    EXPECT_EQ(result.configs.v4->shared_networks.at(0).subnet_ids, (std::vector{1U, 9U}));
    EXPECT_EQ(result.configs.v4->subnets.size(), 2U);
}

TEST_F(ConfigObjectsTest, NoObjectNamesAProgramPathSocketOrPassword) {
    for (const char* name :
         {"hooks-libraries", "lease-database", "lease-database.password", "control-sockets",
          "loggers", "interfaces-config", "cluster.key", "dhcp-ddns", "dhcp-ddns.config-file",
          "dhcp-ddns.server-ip", "config-control", "server-tag", "subnet4", "option-data"}) {
        EXPECT_FALSE(is_shared_global(Family::V4, name)) << name;
    }
    put_global(draft_, "hooks-libraries", json::array());
    EXPECT_NE(verdict(none_, draft_).find("write it in each frontend's file"), std::string::npos);
}

TEST_F(ConfigObjectsTest, AnErrorNamesTheTagAndTheObject) {
    put_subnet(draft_, 7, "10.7.0.0/24", {"west"},
               json::parse(R"({"pools": [{"pool": "10.8.0.1 - 10.8.0.9"}]})"));
    const std::string error = verdict(none_, draft_);
    EXPECT_TRUE(error.starts_with("for the server tag 'west': DHCPv4 subnet 7: pools[0]/pool: "))
        << error;
}

TEST_F(ConfigObjectsTest, AChangeForAllIsCheckedAgainstEveryTag) {
    put_subnet(draft_, 7, "10.7.0.0/24", {"west"});
    put_subnet(draft_, 8, "10.7.0.0/24", {"east"});
    EXPECT_EQ(verdict(none_, draft_), "valid");
    Draft next(draft_.objects());
    put_subnet(next, 9, "10.7.0.0/24");
    EXPECT_NE(verdict(draft_.objects(), next).find("DHCPv4 subnet 8"), std::string::npos);
}

TEST_F(ConfigObjectsTest, AConflictHasThePlacesOfBothObjects) {
    put_subnet(draft_, 7, "10.7.0.0/24");
    put_subnet(draft_, 8, "10.7.0.0/24");
    const auto notes = check_change(file_tree(kBareFile), none_, draft_, [](ConfigTree tree) {
        return compile_config(std::move(tree));
    });
    ASSERT_FALSE(notes);
    EXPECT_EQ(join(notes.error().places, ", "), "DHCPv4 subnet 8, DHCPv4 subnet 7");
}

TEST_F(ConfigObjectsTest, AnObjectWithoutTagsIsCheckedToo) {
    put_subnet(draft_, 7, "10.7.0.0/33", {});
    EXPECT_NE(verdict(none_, draft_), "valid");
}

TEST_F(ConfigObjectsTest, AnOlderErrorOfAnotherTagBlocksNoChange) {
    put_subnet(draft_, 7, "10.7.0.0/24", {"west"},
               json::parse(R"({"option-data": [{"name": "only-in-wests-file", "data": "1"}]})"));
    Draft next(draft_.objects());
    put_subnet(next, 8, "10.8.0.0/24");
    EXPECT_EQ(verdict(draft_.objects(), next), "valid");
}

}  // namespace
}  // namespace leasehold::config_test
