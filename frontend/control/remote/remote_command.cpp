#include "control/remote/remote_command.h"

#include <charconv>

#include "config/document/section.h"
#include "config/document/value.h"
#include "control/arguments.h"
#include "control/edits/edit.h"

namespace leasehold {
namespace {

Result<RemoteTarget> global_target(const RemoteCommand& command) {
    const Json names = command.arguments.value("parameters", Json());
    if (!names.is_array() || names.size() != 1 || !names[0].is_string()) {
        return fail("'parameters' must be a list with the name of exactly one parameter");
    }
    const auto name = names[0].get<std::string>();
    return RemoteTarget{per_tag_key(command.family, ObjectKind::Global, name, command.tags.at(0)),
                        "'" + name + "' " + command.noun()};
}

Result<RemoteTarget> option_target(const RemoteCommand& command, const Json& entry) {
    return option_name_in(entry, command.family).transform([&](const std::string& name) {
        const Json parts = code_and_space(name);
        return RemoteTarget{
            per_tag_key(command.family, command.kind.kind, name, command.tags.at(0)),
            command.noun() + " " + parts["code"].dump() + " in '" + text_at(parts, "space") + "'"};
    });
}

Result<RemoteTarget> subnet_target(const RemoteCommand& command, const Json& entry) {
    Arguments fields(entry);
    if (command.selector == RemoteSelector::Id) {
        const ObjectKey key = subnet_key(command.family, fields.number("id"));
        if (fields.wrong()) return fail(fields.wrong()->text);
        return RemoteTarget{key, command.noun() + " " + key.name};
    }
    const std::string text = fields.text("subnet");
    if (fields.wrong()) return fail(fields.wrong()->text);
    if (const auto prefix = network_of(text); !prefix) {
        return fail("subnet: " + prefix.error().message);
    }
    return stored_subnet(command, prefix_label(entry)).transform([&](const auto& key) {
        // No subnet has the id 0.
        return RemoteTarget{key.value_or(subnet_key(command.family, 0)),
                            command.noun() + " " + text};
    });
}

Result<std::string> server_name_in(const Json& entry) {
    Arguments fields(entry);
    const std::string written = fields.text("server-tag");
    if (fields.wrong()) return fail(fields.wrong()->text);
    auto tag = server_tag_of(written);
    if (tag && (*tag == kAllServers || *tag == "any")) {
        return fail("'" + *tag + "' is reserved and must not be used as the tag of a server");
    }
    return tag;
}

Result<std::string> object_name_in(const Json& entry) {
    Arguments fields(entry);
    std::string name = fields.text("name");
    if (name.empty()) fields.complain("'name' parameter must not be empty");
    if (fields.wrong()) return fail(fields.wrong()->text);
    return name;
}

}  // namespace

std::string RemoteCommand::noun() const {
    return numbered(kind.protocol, family) + " " + std::string(kind.noun);
}

CommandAnswer RemoteCommand::count_answer(std::size_t count, const std::string& done) const {
    const std::string plural = kind.noun.ends_with('s') ? "(es) " : "(s) ";
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            std::to_string(count) + " " + noun() + plural + done + ".",
            {{"count", count}}};
}

Result<Json> only_map(const Json& arguments, const std::string& key) {
    const auto list = arguments.find(key);
    if (list == arguments.end() || !list->is_array()) {
        return fail("'" + key + "' parameter must be specified and must be a list");
    }
    if (list->size() != 1) return fail("'" + key + "' list must include exactly one element");
    if (!list->front().is_object()) return fail("the element of '" + key + "' must be a map");
    return as_body(list->front());
}

Result<RemoteTarget> remote_target(const RemoteCommand& command) {
    const ObjectKind kind = command.kind.kind;
    if (kind == ObjectKind::Global) return global_target(command);
    const auto entry = only_map(command.arguments, command.list());
    if (!entry) return std::unexpected(entry.error());
    if (is_per_tag(kind)) return option_target(command, *entry);
    if (kind == ObjectKind::Subnet) return subnet_target(command, *entry);
    return (kind == ObjectKind::Server ? server_name_in(*entry) : object_name_in(*entry))
        .transform([&](const std::string& name) {
            return RemoteTarget{{command.family, kind, name}, command.noun() + " '" + name + "'"};
        });
}

Result<std::string> option_name_in(const Json& entry, Family family) {
    Arguments fields(entry);
    const std::uint32_t code = fields.number("code");
    const std::string space = fields.text("space", "");
    if (fields.wrong()) return fail(fields.wrong()->text);
    return (space.empty() ? numbered("dhcp", family) : space) + "." + std::to_string(code);
}

Json code_and_space(std::string_view name) {
    const std::size_t dot = name.rfind('.');
    std::uint32_t code = 0;
    std::from_chars(name.data() + (dot + 1), name.data() + name.size(), code);
    return {{"code", code}, {"space", name.substr(0, dot)}};
}

Result<std::optional<ObjectKey>> stored_subnet(const RemoteCommand& command,
                                               const std::string& label) {
    const auto keys = command.workspace.labelled(command.family, ObjectKind::Subnet, label);
    if (keys.size() > 1) {
        return fail("the subnets " + keys[0].name + " and " + keys[1].name + " both have the " +
                    label + ": use a command that takes the subnet's id");
    }
    return keys.empty() ? std::nullopt : std::optional(keys.front());
}

}  // namespace leasehold
