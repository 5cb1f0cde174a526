#include "admin/config/object_list.h"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "admin/config/tag_objects.h"
#include "config/document/normalise.h"
#include "config/document/section.h"
#include "config/document/tree_json.h"
#include "config/document/value.h"
#include "config/objects/merge.h"
#include "config/objects/names.h"

namespace leasehold {
namespace {

/// In the order of ObjectKind, which begins at 1.
constexpr std::string_view kKindWords[] = {
    "server",      "global-parameter", "option-def", "option",     "class",
    "class-order", "shared-network",   "subnet",     "reservation"};

std::uint32_t leading_number(std::string_view name) {
    std::uint32_t number = 0;
    std::from_chars(name.data(), name.data() + name.size(), number);
    return number;
}

/// The name that follows from an object's value, or else the name that it has.
std::string name_by_value(const ObjectKey& key, const ConfigNode& value) {
    const auto option_name = [&](const ConfigNode& entry) {
        return entry.has("code") ? OptionObjectNames(key.family).name_of(entry) : key.name;
    };
    switch (key.kind) {
        case ObjectKind::Server:
            return server_tag_of(key.name).value_or("");
        case ObjectKind::OptionDef:
            return option_name(value);
        case ObjectKind::Option:
            return value.children.empty() ? key.name : option_name(value.children.front());
        case ObjectKind::Class:
        case ObjectKind::Network:
            return std::string(value.text_at("name"));
        case ObjectKind::ClassOrder:
            return class_order_key(key.family).name;
        case ObjectKind::Subnet:
            return std::string(value.text_at("id"));
        case ObjectKind::Reservation:
            return reservation_key(key.family, leading_number(key.name), value).name;
        default:
            return key.name;
    }
}

Result<Tags> tags_of_entry(const ConfigNode& entry) {
    std::set<std::string> tags;
    for (const ConfigNode& item : entry.items("server-tags")) {
        auto tag = server_tag_of(item.text);
        if (!tag) return std::unexpected(tag.error());
        tags.insert(std::move(*tag));
    }
    return Tags(tags.begin(), tags.end());
}

Result<void> add_listed_object(const ConfigNode& entry, Family family, WantedObjects& wanted) {
    const ConfigNode *value = entry.find("value"), *tag_list = entry.find("server-tags");
    const ConfigNode* protection = entry.find("protected");
    if (entry.keys.size() != (protection == nullptr ? 4 : 5) || !entry.has("kind") ||
        !entry.has("name") || value == nullptr || tag_list == nullptr ||
        tag_list->kind != NodeKind::List) {
        return fail("expected a map with 'kind', 'name', the list 'server-tags', and 'value'");
    }
    const auto* word = std::ranges::find(kKindWords, entry.text_at("kind"));
    if (word == std::end(kKindWords)) {
        return fail("expected as 'kind' one of " +
                    tags_text({std::begin(kKindWords), std::end(kKindWords)}));
    }
    ObjectKey key{family, static_cast<ObjectKind>(word - std::begin(kKindWords) + 1),
                  std::string(entry.text_at("name"))};
    if (const std::string name = name_by_value(key, *value); name != key.name) {
        return fail(key.text() + ": expected the name '" + name + "', as its value says");
    }
    auto tags = tags_of_entry(entry);
    if (!tags) return std::unexpected(tags.error());
    if (key.kind == ObjectKind::ClassOrder && *tags != all_servers()) {
        return fail(key.text() + ": expected the server tag 'all'");
    }
    if (is_per_tag(key.kind)) {
        if (tags->size() != 1) return fail(key.text() + ": expected exactly one server tag");
        key = per_tag_key(family, key.kind, key.name, tags->front());
    }
    if (protection != nullptr) {
        const auto is_protected = boolean_of(*protection);
        if (!is_protected || key.kind != ObjectKind::Reservation) {
            return fail(key.text() +
                        ": expected 'protected' only for a reservation, as true or false");
        }
        if (*is_protected) wanted.protected_keys.insert(key);
    }
    auto object = std::make_shared<const ConfigObject>(ConfigObject{*tags, json_of(*value).dump()});
    if (wanted.objects.emplace(key, std::move(object)).second) return {};
    return fail(key.text() + " is listed a second time: remove one of the two");
}

}  // namespace

bool is_object_list(const ConfigNode& root) { return root.has("Objects4") || root.has("Objects6"); }

bool begins_object_list(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of("{\" \r\n"), text.size()))
        .starts_with("Objects");
}

WantedObjects read_object_list(ConfigNode root, ConfigProblems& problems) {
    normalise(root);
    WantedObjects wanted;
    wanted.has_tags = true;
    for (std::size_t i = 0; i < root.keys.size(); ++i) {
        const std::string& key = root.keys[i];
        if ((key != "Objects4" && key != "Objects6") || root.children[i].kind != NodeKind::List) {
            problems.error(root.key_origins[i], key,
                           "expected only the lists 'Objects4' and 'Objects6'");
            continue;
        }
        const Family family = key == "Objects4" ? Family::V4 : Family::V6;
        wanted.families.insert(family);
        for (const ConfigNode& entry : root.children[i].children) {
            const auto added = add_listed_object(entry, family, wanted);
            if (!added) problems.error(entry.origin, key, added.error().message);
        }
    }
    return wanted;
}

Result<ConfigNode> object_list_of(const ConfigObjects& objects, const std::set<Family>& families,
                                  const std::function<bool(std::uint64_t)>& is_import) {
    ConfigNode root{NodeKind::Map};
    for (const Family family : families) root.set(numbered("Objects", family), {NodeKind::List});
    for (const auto* listed : in_reading_order(objects)) {
        const auto& [key, object] = *listed;
        if (!families.contains(key.family)) continue;
        if (key.kind > ObjectKind::Reservation) return fail(key.text() + ": upgrade this program");
        auto value = tree_of_body(object->body);
        if (!value) return fail(key.text() + ": " + value.error().message);
        ConfigNode entry = tree_of({{"kind", kKindWords[static_cast<std::size_t>(key.kind) - 1]},
                                    {"name", name_without_tag(key, *object)},
                                    {"server-tags", object->tags}});
        if (key.kind == ObjectKind::Reservation && is_import && !is_import(object->revision)) {
            entry.set("protected", tree_of(true));
        }
        entry.set("value", std::move(*value));
        root.find(numbered("Objects", key.family))->children.push_back(std::move(entry));
    }
    return root;
}

std::vector<const ConfigObjects::value_type*> in_reading_order(const ConfigObjects& objects) {
    std::vector<const ConfigObjects::value_type*> ordered;
    ordered.reserve(objects.size());
    for (const auto& object : objects) ordered.push_back(&object);
    std::ranges::stable_sort(ordered, {}, [](const ConfigObjects::value_type* object) {
        const ObjectKey& key = object->first;
        return std::tuple(key.family, key.kind,
                          key.kind >= ObjectKind::Subnet ? leading_number(key.name) : 0);
    });
    return ordered;
}

}  // namespace leasehold
