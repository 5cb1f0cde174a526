// Reading the files that `config import` takes, and writing those of `config export`.
#include <gtest/gtest.h>

#include "admin/config/document_text.h"
#include "admin/config/object_list.h"
#include "config/objects/merge.h"
#include "tests/admin/admin_words.h"
#include "tests/admin/config/config_texts.h"

namespace leasehold {
namespace {

std::string file_error(const std::string& text) {
    const auto file = try_config_text(text);
    return file ? "no error" : file.error().message;
}

TEST(ConfigFile, NeedsNothingOfThisHostAndKeepsSecretsOutOfTheObjects) {
    const WantedObjects wanted = wanted_by(R"(
Dhcp4:
  lease-database: {type: postgresql, name: leases, password: hunter2, host: db.invalid}
  hosts-databases: [{type: mysql, name: hosts, password-file: /nowhere}]
  hooks-libraries: [{library: /opt/libsomething.so}]
  dhcp-ddns: {enable-updates: true, config-file: /nowhere.conf}
  valid-lifetime: 600
DhcpDdns: {tsig-keys: [{name: k, secret: c2VjcmV0}]}
)");
    EXPECT_EQ(wanted.local_settings,
              (std::vector<std::string>{"Dhcp4/lease-database", "Dhcp4/hosts-databases",
                                        "Dhcp4/hooks-libraries", "Dhcp4/dhcp-ddns/config-file",
                                        "DhcpDdns"}));
    std::string all;
    for (const auto& [key, object] : wanted.objects) all += key.name + "=" + object->body + " ";
    EXPECT_EQ(all, "dhcp-ddns.enable-updates@all=true valid-lifetime@all=600 ");
}

TEST(ConfigFile, TakesTheAnswersOfConfigGet) {
    const std::string v4 =
        R"({"result": 0, "arguments": {"Dhcp4": {"renew-timer": 5}, "hash": "A"}})";
    const std::string v6 = R"({"result": 0, "arguments": {"Dhcp6": {"renew-timer": 6}}})";
    EXPECT_EQ(wanted_by(v4).objects.size(), 1U);
    EXPECT_EQ(wanted_by("[" + v4 + "," + v6 + "]").objects.size(), 2U);
    expect_says(file_error(R"([{"result": 1, "text": "server is offline"}])"),
                {"expected a successful answer", "server is offline"});
}

TEST(ConfigFile, RefusesWhatWouldGetLostSilently) {
    expect_says(file_error("Dhcp4:\n  valid-liftime: 5\n"), {"site.yaml:2", "'valid-lifetime'"});
    expect_says(file_error("Dhcp4:\n  subnet4:\n  - {id: 1, subnet: 10.0.1.0/24}\n"
                           "  - {subnet: 10.0.2.0/24}\n"),
                {"site.yaml:4", "DHCPv4 subnet 1 is already defined at site.yaml:3"});
    expect_says(file_error("Dhcp6: {reservations: [{duid: '01:02'}, {duid: '0102'}]}"),
                {"reservation 0/duid=01:02 is already defined"});
    for (const char* text : {"", "[]", "[1]", "Dhcp4: 5", "Dhcp4: {subnet4: [5]}", "DhcpDdns: {}",
                             "Dhcp4: {compatibility: []}", "Objects4: 5", "Objects4: [5]"}) {
        EXPECT_FALSE(try_config_text(text)) << text;
    }
}

TEST(ConfigFile, WarnsWhereTheDatabaseOrdersSubnetsDifferently) {
    const auto warnings = [](const std::string& ids) {
        return wanted_by("Dhcp4: {shared-networks: [{name: floor, subnet4: " + ids + "}]}")
            .warnings;
    };
    EXPECT_TRUE(warnings("[{id: 9}, {id: 10}]").empty());
    expect_says(warnings("[{id: 10}, {id: 9}]").at(0),
                {"'floor'", "not in the order of their ids"});
    expect_says(warnings("[{}, {}]").at(0), {"2 subnets without an id"});
}

TEST(ConfigFile, ChecksEachEntryOfAnObjectList) {
    const auto error_of = [](const std::string& entry) {
        return file_error("Objects4: [" + entry + "]");
    };
    expect_says(error_of("{kind: class, name: a, server-tags: [], value: {name: b}}"),
                {"expected the name 'b'"});
    expect_says(
        error_of("{kind: global-parameter, name: renew-timer, server-tags: [a, b], value: 1}"),
        {"exactly one server tag"});
    expect_says(error_of("{kind: subnet, name: 1, server-tags: ['a,b'], value: {id: 1}}"),
                {"without commas"});
    expect_says(error_of("{kind: pool, name: 1, server-tags: [], value: {}}"),
                {"as 'kind' one of"});
}

TEST(ConfigDocument, ReadsBackEveryValueFromBothFormats) {
    const WantedObjects wanted = wanted_by(R"({"Dhcp4": {"t1-percent": 0.25, "user-context": {
        "words": ["no", "Null", "12", "1e3", "", "a: b", "# c", "- d", "~", "<<", " e ", "plain"],
        "text": "\"\\ \n\t\u001b \u0085 \u202e é \ud83d\ude00 <?include \"x\"?> /* */ //",
        "<<": {}, "yes": null, "nested": [[1, [2]], [], {"a": [{}]}, -1.5, true]}}})");
    const ConfigNode tree = merge({{NodeKind::Map}, Origins("")}, wanted.objects).value().root;
    const ConfigNode list = object_list_of(wanted.objects, {Family::V4}).value();
    for (const std::string& text :
         {json_document(tree), yaml_document(tree), json_document(list), yaml_document(list)}) {
        EXPECT_TRUE(changes_between(wanted.objects, wanted_by(text).objects).empty()) << text;
        EXPECT_EQ(text.find('\x1b'), std::string::npos);
    }
}

}  // namespace
}  // namespace leasehold
