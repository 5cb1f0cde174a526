// How an import treats objects that it shares with other tags and with commands.
#include "admin/config/reconcile.h"

#include <gtest/gtest.h>

#include "admin/config/class_order.h"
#include "admin/config/document_text.h"
#include "admin/config/tag_objects.h"
#include "config/objects/merge.h"
#include "tests/admin/admin_words.h"
#include "tests/admin/config/config_texts.h"

namespace leasehold {
namespace {

class ConfigReconcile : public testing::Test {
  protected:
    static constexpr std::uint64_t kByCommand = 7;

    /// Returns the error or the remarks. Only a draft without objections is applied.
    std::string import_text(const std::string& tag, const std::string& text) {
        Draft draft(stored_);
        const ImportRules rules{tag, prune_, confirmed_, false,
                                [](std::uint64_t revision) { return revision != kByCommand; }};
        const auto remarks = reconcile(draft, stored_, wanted_by(text), rules);
        if (!remarks) return remarks.error().message;
        if (!remarks->objections.empty()) return remarks->objections.front();
        changed_ = draft.changes().size();
        stored_ = ConfigObjects(draft.objects());
        return remarks->notes.empty() ? "" : remarks->notes.front();
    }
    std::string import4(const std::string& tag, const std::string& settings) {
        return import_text(tag, "Dhcp4: {" + settings + "}");
    }
    std::string import_classes(const std::string& tag, const std::string& names) {
        std::string list;
        for (const char name : names) list += std::string("{name: ") + name + "},";
        return import4(tag, "client-classes: [" + list + "]");
    }
    void add_by_command(ObjectKind kind, const std::string& name, const std::string& body,
                        Tags tags = all_servers()) {
        stored_[{Family::V4, kind, name}] =
            std::make_shared<const ConfigObject>(ConfigObject{std::move(tags), body, kByCommand});
    }
    std::string listed(ObjectKind kind) const {
        std::string text;
        for (const auto& [key, object] : objects_of(stored_, Family::V4, kind)) {
            text += key.name + "[" + tags_text(object->tags) + "] ";
        }
        return text;
    }
    std::string class_letters() const {
        std::string text;
        for (const std::string& name : ordered_classes(stored_, Family::V4)) text += name;
        return text;
    }

    ConfigObjects stored_;
    std::size_t changed_ = 0;
    bool prune_ = false, confirmed_ = false;
};

constexpr char kSubnetOne[] = "subnet4: [{id: 1, subnet: 10.0.1.0/24}]";
constexpr char kSubnetTwo[] = "subnet4: [{id: 2, subnet: 10.0.2.0/24}]";
constexpr char kSubnetOneLonger[] = "subnet4: [{id: 1, subnet: 10.0.1.0/24, valid-lifetime: 9}]";

TEST_F(ConfigReconcile, TouchesOnlyItsTagAndItsFamilies) {
    EXPECT_EQ(
        import_text("all", "{\"Dhcp4\": {\"renew-timer\": 1}, \"Dhcp6\": {\"renew-timer\": 1}}"),
        "");
    EXPECT_EQ(import4("east", "renew-timer: 2, " + std::string(kSubnetOne)), "");
    EXPECT_EQ(import4("all", "rebind-timer: 3"), "");
    EXPECT_EQ(listed(ObjectKind::Global), "rebind-timer@all[all] renew-timer@east[east] ");
    EXPECT_EQ(listed(ObjectKind::Server), "east[east] ");
    EXPECT_EQ(listed(ObjectKind::Subnet), "1[east] ");
    EXPECT_FALSE(objects_of(stored_, Family::V6, ObjectKind::Global).empty());
}

TEST_F(ConfigReconcile, SharesAnEqualObjectAndChangesItOnlyWhenConfirmed) {
    EXPECT_EQ(import4("west", kSubnetOne), "");
    expect_says(import4("east", kSubnetOneLonger), {"DHCPv4 subnet 1 (west)", "choose others"});
    EXPECT_EQ(import4("east", kSubnetOne), "");
    EXPECT_EQ(listed(ObjectKind::Subnet), "1[east, west] ");
    expect_says(import4("east", kSubnetOneLonger), {"DHCPv4 subnet 1 (west)", "--yes"});
    confirmed_ = true;
    EXPECT_EQ(import4("east", kSubnetOneLonger), "");
    EXPECT_EQ(import4("west", kSubnetTwo), "");
    EXPECT_EQ(listed(ObjectKind::Subnet), "1[east] 2[west] ");
}

TEST_F(ConfigReconcile, AsksBeforeItRemovesAllSubnetsOrStoresASecret) {
    EXPECT_EQ(import4("all", kSubnetOne), "");
    expect_says(import4("all", "lease-database: {type: sqlite}"), {"has no subnets", "--yes"});
    const std::string said =
        import4("all", "user-context: {ipam: {token: hunter2}}, " + std::string(kSubnetOne));
    expect_says(said, {"ipam/token", "secret", "--yes"});
    EXPECT_EQ(said.find("hunter2"), std::string::npos);
}

TEST_F(ConfigReconcile, DeletesOnlyTheReservationsThatAnImportWrote) {
    import4("east", "subnet4: [{id: 1, subnet: 10.0.1.0/24, reservations: [{duid: '01'}]}]");
    add_by_command(ObjectKind::Reservation, "1/duid=02", R"({"duid":"02"})");
    prune_ = true;
    EXPECT_EQ(import4("all", ""), "");
    EXPECT_EQ(changed_, 0U);
    prune_ = false;
    expect_says(import4("east", kSubnetOne), {"Keeping 1 reservation", "1/duid=02"});
    EXPECT_EQ(listed(ObjectKind::Reservation), "1/duid=02[all] ");
    expect_says(import4("east", kSubnetTwo), {"the deleted subnets have 1 reservation", "--prune"});
    prune_ = true;
    EXPECT_EQ(import4("east", kSubnetTwo), "");
    EXPECT_EQ(listed(ObjectKind::Reservation), "");
}

TEST_F(ConfigReconcile, KeepsEachTagsClassesInTheirOrder) {
    import_classes("east", "zx");
    import_classes("all", "ba");
    import_classes("west", "w");
    EXPECT_EQ(class_letters(), "bazxw");
    import_classes("east", "xqzp");
    import_classes("all", "bac");
    EXPECT_EQ(class_letters(), "bacxqzwp");
    EXPECT_EQ(import_classes("west", "xzw"), "");
    expect_says(import_classes("west", "zxw"), {"DHCPv4 class order (east)", "--yes"});
    for (const char* tag : {"all", "east", "west"}) import_classes(tag, "");
    EXPECT_EQ(listed(ObjectKind::ClassOrder), "");
}

TEST_F(ConfigReconcile, ImportOfAnExportChangesNothing) {
    using enum ObjectKind;
    add_by_command(Server, "east", R"({"description":"x"})", {"east"});
    add_by_command(Global, "cache-threshold@east", "0.0", {"east"});
    add_by_command(OptionDef, "dhcp4.222@all", R"({"code":222,"name":"own","type":"string"})");
    add_by_command(Option, "dhcp4.222@east", R"([{"data":"x","name":"own"}])", {"east"});
    add_by_command(Class, "b", R"({"name":"b"})", {"east", "west"});
    add_by_command(Class, "a", R"({"name":"a"})");
    add_by_command(Network, "floor", R"({"name":"floor"})");
    add_by_command(Subnet, "1", R"({"id":1,"shared-network-name":"floor"})", {"east"});
    add_by_command(Subnet, "2", R"({"id":2})");
    add_by_command(Subnet, "3", R"({"id":3})", {});
    add_by_command(Reservation, "1/duid=01", R"({"duid":"01"})");
    add_by_command(Reservation, "2/duid=01", R"({"duid":"01"})", {"east"});
    add_by_command(Reservation, "9/duid=01", R"({"duid":"01"})");
    prune_ = true;
    for (const char* tag : {"all", "east"}) {
        const auto tree =
            merge({{NodeKind::Map}, Origins("")}, objects_of_tag(stored_, Family::V4, tag));
        EXPECT_EQ(import_text(tag, yaml_document(tree.value().root)), "");
        EXPECT_EQ(changed_, 0U) << tag;
    }
}

}  // namespace
}  // namespace leasehold
