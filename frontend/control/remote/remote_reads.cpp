// The remote- commands that show objects: -get, -get-all and -list. They show each object as it was
// written, without inherited values, and with its tags under `metadata`.
#include <algorithm>
#include <map>

#include "config/document/section.h"
#include "control/arguments.h"
#include "control/remote/remote_command.h"
#include "domain/option_schema.h"

namespace leasehold {
namespace {

Json metadata_of(const ConfigObject& object) { return {{"server-tags", Json(object.tags)}}; }

/// A setting inside a map, such as "compatibility.exclude-first-last-24", is shown inside it.
Json global_json(const std::string& name, Json value) {
    const std::size_t dot = name.find('.');
    if (dot == std::string::npos) return {{name, std::move(value)}};
    return {{name.substr(0, dot), Json{{name.substr(dot + 1), std::move(value)}}}};
}

/// Adds the fields that Kea shows for every option, because clients read them without a check.
void complete_option(Json& option, Family family) {
    if (!option.is_object()) return;
    option.emplace("space", numbered("dhcp", family));
    option.emplace("csv-format", true);
    option.emplace("always-send", false);
    option.emplace("never-send", false);
    const OptionSchema standard({}, nullptr, family);
    const std::string space = text_at(option, "space");
    const Json code = option.value("code", Json());
    const auto known = code.is_number_integer() ? standard.find(space, code.get<std::uint16_t>())
                                                : standard.find(space, text_at(option, "name"));
    if (!known) return;
    option.emplace("code", known->code);
    option.emplace("name", std::string(known->name));
}

/// The same for the options of an object and of its pools.
void complete_options_in(Json& parent, Family family) {
    for (const char* key : {"option-data", "pools", "pd-pools"}) {
        const auto list = parent.find(key);
        if (list == parent.end() || !list->is_array()) continue;
        for (Json& item : *list) {
            if (key == std::string_view("option-data")) {
                complete_option(item, family);
            } else {
                complete_options_in(item, family);
            }
        }
    }
}

/// Appends the object to `list`. A global option has an entry for each set of client-classes.
void show_object(const ObjectKey& key, const ConfigObject& object, Json& list) {
    const std::string name(name_without_tag(key, object));
    Json body = body_of(object);
    if (key.kind == ObjectKind::Global) body = global_json(name, std::move(body));
    if (key.kind != ObjectKind::Option) body = Json::array({std::move(body)});
    for (Json& one : body) {
        if (!one.is_object()) one = Json::object();
        if (key.kind == ObjectKind::Server) {
            list.push_back({{"server-tag", name}, {"description", text_at(one, "description")}});
            continue;
        }
        if (key.kind == ObjectKind::Option || key.kind == ObjectKind::OptionDef) {
            one.update(code_and_space(name));
        }
        if (key.kind == ObjectKind::Subnet || key.kind == ObjectKind::Network) {
            one.emplace("option-data", Json::array());
        }
        if (key.kind == ObjectKind::Subnet) {
            one.emplace(kNetworkOfSubnet, nullptr);
            one.emplace("pools", Json::array());
            if (key.family == Family::V6) one.emplace("pd-pools", Json::array());
        }
        if (key.kind == ObjectKind::Option) complete_option(one, key.family);
        complete_options_in(one, key.family);
        one["metadata"] = metadata_of(object);
        list.push_back(std::move(one));
    }
}

Json brief_json(const ObjectKey& key, const ConfigObject& object) {
    if (key.kind == ObjectKind::Network) {
        return {{"name", key.name}, {"metadata", metadata_of(object)}};
    }
    Json body = stored_json(object.body);
    if (!body.is_object()) body = Json::object();
    return {{"id", body["id"]},
            {"subnet", prefix_text(body)},
            {kNetworkOfSubnet, body[kNetworkOfSubnet]},
            {"metadata", metadata_of(object)}};
}

void sort_by_id(std::vector<ObjectKey>& subnets) {
    std::ranges::stable_sort(subnets, {}, [](const ObjectKey& key) { return key.name.size(); });
}

/// The objects that frontends with the command's tags use, or the unassigned ones.
std::vector<ObjectKey> listed_keys(const RemoteCommand& command) {
    const ObjectKind kind = command.kind.kind;
    const auto is_listed = [&](const ConfigObject& object) {
        if (command.tags.empty()) return kind == ObjectKind::Server || object.tags.empty();
        return std::ranges::any_of(object.tags, [&](const std::string& tag) {
            return tag == kAllServers || std::ranges::binary_search(command.tags, tag);
        });
    };
    std::map<std::string_view, const ObjectKey*> by_name;
    for (const auto& [key, object] :
         objects_of(command.workspace.objects(), command.family, kind)) {
        if (!is_listed(*object)) continue;
        // The object of a tag hides the one for "all".
        const ObjectKey*& listed = by_name[name_without_tag(key, *object)];
        if (listed == nullptr || !object->serves(kAllServers)) listed = &key;
    }
    std::vector<ObjectKey> keys;
    keys.reserve(by_name.size());
    if (kind == ObjectKind::Class) {
        for (const std::string& name : command.workspace.class_names(command.family)) {
            if (by_name.contains(name)) keys.push_back({command.family, kind, name});
        }
        return keys;
    }
    for (const auto& entry : by_name) keys.push_back(*entry.second);
    if (kind == ObjectKind::Subnet) sort_by_id(keys);
    return keys;
}

Json members_json(const RemoteCommand& command, const std::string& network) {
    std::vector<ObjectKey> members =
        command.workspace.labelled(command.family, ObjectKind::Subnet, network_label(network));
    sort_by_id(members);
    Json subnets = Json::array();
    for (const ObjectKey& key : members) show_object(key, *command.workspace.find(key), subnets);
    return subnets;
}

}  // namespace

CommandAnswer remote_get(const RemoteCommand& command) {
    const auto target = remote_target(command);
    if (!target) return failed(target.error().message);
    Arguments arguments(command.arguments);
    const std::string include = arguments.text("subnets-include", "no");
    if (include != "no" && include != "full") {
        arguments.complain("'subnets-include' must be 'full' or 'no'");
    }
    if (arguments.wrong()) return *arguments.wrong();
    ObjectKey key = target->key;
    if (is_per_tag(key.kind) && command.workspace.find(key) == nullptr) {
        key.name.resize(key.name.size() - command.tags.front().size());
        key.name += kAllServers;
    }
    Json found = Json::array();
    if (const ObjectPtr object = command.workspace.find(key)) show_object(key, *object, found);
    const std::size_t count = found.size();
    if (count > 0 && key.kind == ObjectKind::Network && include == "full") {
        found[0][numbered("subnet", command.family)] = members_json(command, key.name);
    }
    if (key.kind == ObjectKind::Global) found = count == 0 ? Json::object() : Json(found[0]);
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            target->text + (count == 0 ? " not found." : " found."),
            {{command.list(), std::move(found)}, {"count", count}}};
}

CommandAnswer remote_list(const RemoteCommand& command) {
    Json found = Json::array();
    for (const ObjectKey& key : listed_keys(command)) {
        const ObjectPtr object = command.workspace.find(key);
        if (key.kind == ObjectKind::Subnet || key.kind == ObjectKind::Network) {
            found.push_back(brief_json(key, *object));
        } else {
            show_object(key, *object, found);
        }
    }
    CommandAnswer answer = command.count_answer(found.size(), "found");
    answer.arguments[command.list()] = std::move(found);
    return answer;
}

}  // namespace leasehold
