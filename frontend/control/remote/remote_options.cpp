// The remote- commands that set or delete an option: globally, or in a shared network, a subnet or
// a pool.
#include "config/document/tree_json.h"
#include "control/arguments.h"
#include "control/edits/delta.h"
#include "control/remote/remote_command.h"

namespace leasehold {
namespace {

/// The object that holds the option, and the pool inside it.
struct OptionPlace {
    std::optional<ObjectKey> key;  ///< nullopt: no subnet has the pool
    std::string text;              ///< for errors
    std::string pools = {};        ///< "pools" or "pd-pools"; empty for the object's own options
};

Result<std::string> label_in(const std::string& pools, const Json& pool) {
    return pools == "pools" ? pool_label(pool) : pd_pool_label(pool);
}

Result<OptionPlace> pool_place(const RemoteCommand& command, const std::string& pools) {
    auto pool = only_map(command.arguments, pools);
    // Kea's manual has both spellings.
    if (pool && pool->contains("length")) pool->emplace("prefix-len", (*pool)["length"]);
    const auto label = pool.and_then([&](const Json& entry) { return label_in(pools, entry); });
    if (!label) return std::unexpected(label.error());
    return stored_subnet(command, *label).transform([&](const std::optional<ObjectKey>& key) {
        return OptionPlace{key, *label, pools};
    });
}

Result<OptionPlace> place_of_option(const RemoteCommand& command) {
    if (command.selector == RemoteSelector::Pool) return pool_place(command, "pools");
    if (command.selector == RemoteSelector::PdPool) return pool_place(command, "pd-pools");
    const bool in_subnet = command.selector == RemoteSelector::Subnet;
    const auto entry = only_map(command.arguments, in_subnet ? "subnets" : "shared-networks");
    if (!entry) return std::unexpected(entry.error());
    Arguments fields(*entry);
    const ObjectKey key = in_subnet
                              ? subnet_key(command.family, fields.number("id"))
                              : ObjectKey{command.family, ObjectKind::Network, fields.text("name")};
    if (fields.wrong()) return fail(fields.wrong()->text);
    return OptionPlace{key, key.text()};
}

/// Changes the `option-data` of a map, and returns the number of options that it has changed.
using ChangeOptions = std::size_t (*)(Json& map, const Json& delta, const OptionObjectNames& names);

std::size_t put_option(Json& map, const Json& delta, const OptionObjectNames& names) {
    add_delta(map, delta, names);
    return 1;
}

struct ChangedOption {
    std::string name;  ///< "dhcp4.6"
    std::size_t count = 0;
    std::string missing = {};  ///< the place, if the database lacks it
};

ChangedOption change_global(const RemoteCommand& command, const Json& option,
                            ChangeOptions change) {
    Workspace& workspace = command.workspace;
    const std::string& tag = command.tags.at(0);
    const OptionObjectNames& names = workspace.option_names(command.family, tag);
    const std::string name = names.name_of(tree_of(option));
    const ObjectKey key = per_tag_key(command.family, ObjectKind::Option, name, tag);
    const ObjectPtr old = workspace.find(key);
    Json map{{"option-data", old == nullptr ? Json::array() : body_of(*old)}};
    // An entry may name a definition that is gone, so its code comes from the object's name.
    for (Json& one : map["option-data"]) {
        if (one.is_object() && names.name_of(tree_of(one)) != name)
            one.update(code_and_space(name));
    }
    const std::size_t count = change(map, {{"option-data", Json::array({option})}}, names);
    if (map["option-data"].empty()) {
        workspace.erase(key);
    } else if (count > 0) {
        workspace.put(key, command.tags, map["option-data"]);
    }
    return {name, count};
}

Result<ChangedOption> change_option(const RemoteCommand& command, const Json& option,
                                    ChangeOptions change) {
    if (command.selector == RemoteSelector::Name) return change_global(command, option, change);
    const auto place = place_of_option(command);
    if (!place) return std::unexpected(place.error());
    Workspace& workspace = command.workspace;
    const ObjectPtr object = place->key ? workspace.find(*place->key) : nullptr;
    if (object == nullptr) return ChangedOption{"", 0, place->text};
    const OptionObjectNames& names =
        workspace.option_names(command.family, object->tags.empty() ? "" : object->tags.front());
    const Json delta{{"option-data", Json::array({option})}};
    ChangedOption changed{names.name_of(tree_of(option))};
    Json body = body_of(*object);
    if (place->pools.empty()) {
        changed.count = change(body, delta, names);
    } else {
        for (Json& pool : body[place->pools]) {
            if (label_in(place->pools, pool).value_or("") != place->text) continue;
            changed.count += change(pool, delta, names);
        }
    }
    workspace.put(*place->key, object->tags, body);
    return changed;
}

}  // namespace

CommandAnswer remote_set_option(const RemoteCommand& command) {
    const auto changed = only_map(command.arguments, "options").and_then([&](const Json& option) {
        return change_option(command, option, put_option);
    });
    if (!changed) return failed(changed.error().message);
    if (!changed->missing.empty()) {
        return failed("the database has no " + changed->missing + ": store it first");
    }
    return {CommandResult::Done,
            command.noun() + " successfully set.",
            {{"options", Json::array({code_and_space(changed->name)})}}};
}

CommandAnswer remote_del_option(const RemoteCommand& command) {
    const auto changed = only_map(command.arguments, "options").and_then([&](const Json& option) {
        return option_name_in(option, command.family).and_then([&](const std::string&) {
            return change_option(command, option, remove_delta);
        });
    });
    if (!changed) return failed(changed.error().message);
    return command.count_answer(changed->count, "deleted");
}

}  // namespace leasehold
