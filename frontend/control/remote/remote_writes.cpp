// The remote- commands that set or delete servers, global settings, option definitions, classes,
// shared networks and subnets.
#include <algorithm>

#include "config/document/section.h"
#include "config/keywords/keywords.h"
#include "config/objects/shared_globals.h"
#include "control/arguments.h"
#include "control/edits/subnet_edits.h"
#include "control/remote/remote_command.h"

namespace leasehold {
namespace {

CommandAnswer was_set(const RemoteCommand& command, const Json& summary) {
    return {CommandResult::Done,
            command.noun() + " successfully set.",
            {{command.list(), Json::array({summary})}}};
}

Result<void> set_global(const RemoteCommand& command, const std::string& name, const Json& value) {
    if (is_shared_global(command.family, name)) {
        command.workspace.put(
            per_tag_key(command.family, ObjectKind::Global, name, command.tags.at(0)), command.tags,
            value);
        return {};
    }
    const Scope scope = command.family == Family::V4 ? Scope::Dhcp4 : Scope::Dhcp6;
    if (find_keyword(scope, name.substr(0, name.find('.'))) == nullptr) {
        const std::string meant(nearest_keyword(scope, name));
        return fail("unknown parameter '" + name + "'" +
                    (meant.empty() ? "" : "; did you mean '" + meant + "'?"));
    }
    return fail("'" + name +
                "' is not a global parameter that the database may hold. Programs, paths, sockets "
                "and credentials stay in each frontend's file, and lists of objects have their own "
                "commands");
}

CommandAnswer set_globals(const RemoteCommand& command) {
    Json sent = command.arguments.value("parameters", Json());
    if (sent.is_object()) sent.erase("metadata");
    if (!sent.is_object() || sent.empty()) {
        return failed("'parameters' must be a map with one or more parameters");
    }
    Json settings = Json::object();
    for (const auto& [name, value] : sent.get_ref<const Json::object_t&>()) {
        if (value.is_object() && !value.empty() && has_shared_globals(command.family, name)) {
            for (const auto& inner : value.items()) {
                settings[name + "." + inner.key()] = inner.value();
            }
        } else {
            settings[name] = value;
        }
    }
    for (const auto& one : settings.items()) {
        const auto done = set_global(command, one.key(), one.value());
        if (!done) return failed(done.error().message);
    }
    CommandAnswer answer = command.count_answer(settings.size(), "successfully set");
    answer.arguments["parameters"] = std::move(sent);
    return answer;
}

CommandAnswer set_server(const RemoteCommand& command, const ObjectKey& key, const Json& sent) {
    Arguments fields(sent);
    Json body{{"description", fields.text("description", "")}};
    if (fields.wrong()) return *fields.wrong();
    command.workspace.put(key, {key.name}, body);
    body["server-tag"] = key.name;
    return was_set(command, body);
}

CommandAnswer set_class(const RemoteCommand& command, const ObjectKey& key, Json sent) {
    constexpr auto kFollows = "follow-class-name";
    Workspace& workspace = command.workspace;
    // Kea's manual has it beside the class, and its API reference inside.
    const Json follows = sent.value(kFollows, command.arguments.value(kFollows, Json("")));
    sent.erase(kFollows);
    const bool moves = !follows.is_null() && follows != Json("");
    if (moves && (!follows.is_string() || follows == key.name ||
                  !workspace.find({key.family, key.kind, follows.get<std::string>()}))) {
        return failed("'follow-class-name' must name another class in the database, but is " +
                      to_text(follows));
    }
    const bool is_first = workspace.class_names(key.family).empty();
    workspace.put(key, command.tags, sent);
    if (moves) workspace.move_class(key.family, key.name, follows.get<std::string>());
    CommandAnswer answer = was_set(command, {{"name", key.name}});
    if (is_first && workspace.of_file().contains(class_order_key(key.family))) {
        answer.text += " The database's classes now replace all those of the file.";
    }
    return answer;
}

/// Removes a list that other commands manage. Fails unless it is missing or empty.
Result<void> take_empty(Json& body, const std::string& key, const std::string& command) {
    const bool is_empty = body.value(key, Json::array()) == Json::array();
    body.erase(key);
    if (is_empty) return {};
    return fail("'" + key + "' must not be specified here: use " + command);
}

/// As in Kea, a new id for a stored prefix renumbers that subnet. Its reservations follow it.
void renumber(Workspace& workspace, const ObjectKey& from, const ObjectKey& to) {
    for (const ObjectKey& key : workspace.reservations_of(from)) {
        const ObjectPtr host = workspace.find(key);
        workspace.erase(key);
        workspace.put({key.family, key.kind, to.name + key.name.substr(from.name.size())},
                      host->tags, body_of(*host));
    }
    workspace.erase(from);
}

CommandAnswer set_subnet(const RemoteCommand& command, Json sent) {
    Workspace& workspace = command.workspace;
    // Without it, a script that forgot the network would silently take the subnet out of it.
    const Json& given = command.arguments.at("subnets").at(0);
    const Json network = given.value(kNetworkOfSubnet, Json(false));
    if (!network.is_null() && !network.is_string()) {
        return failed("'shared-network-name' must be specified, and must be a string or null");
    }
    if (network == Json("")) sent.erase(kNetworkOfSubnet);
    const auto id = take_empty(sent, "reservations", "reservation-add").and_then([&] {
        return id_of_subnet(sent);
    });
    if (!id) return failed(id.error().message);
    if (*id == 0) return failed("missing parameter 'id': a subnet in the database needs one");
    const ObjectKey key = subnet_key(command.family, *id);
    ObjectPtr old = workspace.find(key);
    if (old == nullptr) {
        const auto same_prefix = stored_subnet(command, prefix_label(sent));
        if (!same_prefix) return failed(same_prefix.error().message);
        if (*same_prefix) {
            old = workspace.find(**same_prefix);
            renumber(workspace, **same_prefix, key);
        }
    }
    workspace.put(key, command.tags, sent);
    if (old != nullptr && old->tags != workspace.find(key)->tags) {
        // An import gave the reservations the subnet's tags. With "all" they follow it everywhere.
        for (const ObjectKey& host : workspace.reservations_of(key)) {
            const ObjectPtr one = workspace.find(host);
            if (one->tags == old->tags) workspace.put(host, all_servers(), body_of(*one));
        }
    }
    return was_set(command, subnet_summary(sent)["subnets"][0]);
}

/// As in Kea: the server's own globals, definitions and options go, and other objects lose its tag.
void forget_server(Workspace& workspace, const ObjectKey& server) {
    ConfigObjects tagged;
    for (const auto& one : workspace.objects()) {
        if (one.first.family == server.family &&
            std::ranges::count(one.second->tags, server.name) > 0) {
            tagged.insert(one);
        }
    }
    for (const auto& [key, object] : tagged) {
        if (is_per_tag(key.kind)) {
            workspace.erase(key);
            continue;
        }
        Tags tags = object->tags;
        std::erase(tags, server.name);
        workspace.put(key, std::move(tags), body_of(*object));
    }
}

/// The reservations stay if the file has the subnet too, because it is then still served.
void erase_subnet(Workspace& workspace, const ObjectKey& subnet) {
    workspace.erase(subnet);
    if (workspace.of_file().contains(subnet)) return;
    for (const ObjectKey& host : workspace.reservations_of(subnet)) workspace.erase(host);
}

void release_members(Workspace& workspace, const ObjectKey& network, bool deletes) {
    for (const ObjectKey& key :
         workspace.labelled(network.family, ObjectKind::Subnet, network_label(network.name))) {
        if (deletes) {
            erase_subnet(workspace, key);
            continue;
        }
        const ObjectPtr subnet = workspace.find(key);
        Json body = body_of(*subnet);
        body.erase(kNetworkOfSubnet);
        workspace.put(key, subnet->tags, body);
    }
}

}  // namespace

CommandAnswer remote_set(const RemoteCommand& command) {
    const ObjectKind kind = command.kind.kind;
    if (kind == ObjectKind::Global) return set_globals(command);
    auto sent = only_map(command.arguments, command.list());
    if (!sent) return failed(sent.error().message);
    if (kind == ObjectKind::Subnet) return set_subnet(command, std::move(*sent));
    const auto target = remote_target(command);
    if (!target) return failed(target.error().message);
    const ObjectKey& key = target->key;
    if (kind == ObjectKind::Server) return set_server(command, key, *sent);
    if (kind == ObjectKind::Class) return set_class(command, key, std::move(*sent));
    if (kind == ObjectKind::OptionDef) {
        command.workspace.put(key, command.tags, *sent);
        return was_set(command, code_and_space(*option_name_in(*sent, command.family)));
    }
    const auto bare = take_empty(*sent, numbered("subnet", command.family),
                                 numbered("remote-subnet", command.family) + "-set");
    if (!bare) return failed(bare.error().message);
    command.workspace.put(key, command.tags, *sent);
    return was_set(command, {{"name", key.name}});
}

CommandAnswer remote_del(const RemoteCommand& command) {
    const auto target = remote_target(command);
    if (!target) return failed(target.error().message);
    const auto deletes = deletes_subnets(command.arguments);
    if (!deletes) return failed(deletes.error().message);
    Workspace& workspace = command.workspace;
    const ObjectKey& key = target->key;
    const bool existed = workspace.erase(key);
    if (existed && key.kind == ObjectKind::Server) forget_server(workspace, key);
    if (existed && key.kind == ObjectKind::Subnet) erase_subnet(workspace, key);
    if (existed && key.kind == ObjectKind::Network) release_members(workspace, key, *deletes);
    CommandAnswer answer = command.count_answer(existed ? 1 : 0, "deleted");
    const bool is_served = key.kind == ObjectKind::Subnet || key.kind == ObjectKind::Network;
    if (is_served && workspace.of_file().contains(key)) {
        answer.text += " This frontend's file has the " + target->text + ", which stays in use.";
    }
    return answer;
}

}  // namespace leasehold
