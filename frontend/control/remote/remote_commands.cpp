// The rows of Kea's remote- commands, and the arguments that all of them share: `remote` and
// `server-tags`.
#include <algorithm>
#include <map>

#include "base/text.h"
#include "config/document/section.h"
#include "config/objects/merge.h"
#include "control/arguments.h"
#include "control/edits/runner.h"
#include "control/remote/remote_command.h"

namespace leasehold {
namespace {

constexpr RemoteKind kRemoteServer{ObjectKind::Server, "servers", "DHCPv", "server"};
constexpr RemoteKind kRemoteGlobal{ObjectKind::Global, "parameters", "DHCPv", "global parameter"};
constexpr RemoteKind kRemoteDef{ObjectKind::OptionDef, "option-defs", "DHCPv", "option definition"};
constexpr RemoteKind kRemoteOption{ObjectKind::Option, "options", "DHCPv", "option"};
constexpr RemoteKind kRemoteClass{ObjectKind::Class, "client-classes", "DHCPv", "client class"};
constexpr RemoteKind kRemoteNetwork{ObjectKind::Network, "shared-networks", "IPv",
                                    "shared network"};
constexpr RemoteKind kRemoteSubnet{ObjectKind::Subnet, "subnets", "IPv", "subnet"};

struct RemoteRow {
    std::string_view name;  ///< after "remote-"; '#' stands for 4 and 6
    const RemoteKind* kind;
    RemoteVerb verb;
    RemoteSelector selector = RemoteSelector::Name;
    std::string_view arguments = {};  ///< besides the kind's list and the common ones
};

constexpr RemoteRow kRemoteRows[] = {
    {"server#-set", &kRemoteServer, RemoteVerb::Set},
    {"server#-del", &kRemoteServer, RemoteVerb::Del},
    {"server#-get", &kRemoteServer, RemoteVerb::Get},
    {"server#-get-all", &kRemoteServer, RemoteVerb::List},
    {"global-parameter#-set", &kRemoteGlobal, RemoteVerb::Set},
    {"global-parameter#-del", &kRemoteGlobal, RemoteVerb::Del},
    {"global-parameter#-get", &kRemoteGlobal, RemoteVerb::Get},
    {"global-parameter#-get-all", &kRemoteGlobal, RemoteVerb::List},
    {"option-def#-set", &kRemoteDef, RemoteVerb::Set},
    {"option-def#-del", &kRemoteDef, RemoteVerb::Del},
    {"option-def#-get", &kRemoteDef, RemoteVerb::Get},
    {"option-def#-get-all", &kRemoteDef, RemoteVerb::List},
    {"option#-global-set", &kRemoteOption, RemoteVerb::Set},
    {"option#-global-del", &kRemoteOption, RemoteVerb::Del},
    {"option#-global-get", &kRemoteOption, RemoteVerb::Get},
    {"option#-global-get-all", &kRemoteOption, RemoteVerb::List},
    {"option#-network-set", &kRemoteOption, RemoteVerb::Set, RemoteSelector::Network,
     "shared-networks"},
    {"option#-network-del", &kRemoteOption, RemoteVerb::Del, RemoteSelector::Network,
     "shared-networks"},
    {"option#-subnet-set", &kRemoteOption, RemoteVerb::Set, RemoteSelector::Subnet, "subnets"},
    {"option#-subnet-del", &kRemoteOption, RemoteVerb::Del, RemoteSelector::Subnet, "subnets"},
    {"option#-pool-set", &kRemoteOption, RemoteVerb::Set, RemoteSelector::Pool, "pools"},
    {"option#-pool-del", &kRemoteOption, RemoteVerb::Del, RemoteSelector::Pool, "pools"},
    {"option#-pd-pool-set", &kRemoteOption, RemoteVerb::Set, RemoteSelector::PdPool, "pd-pools"},
    {"option#-pd-pool-del", &kRemoteOption, RemoteVerb::Del, RemoteSelector::PdPool, "pd-pools"},
    {"class#-set", &kRemoteClass, RemoteVerb::Set, RemoteSelector::Name, "follow-class-name"},
    {"class#-del", &kRemoteClass, RemoteVerb::Del},
    {"class#-get", &kRemoteClass, RemoteVerb::Get},
    {"class#-get-all", &kRemoteClass, RemoteVerb::List},
    {"network#-set", &kRemoteNetwork, RemoteVerb::Set},
    {"network#-del", &kRemoteNetwork, RemoteVerb::Del, RemoteSelector::Name, "subnets-action"},
    {"network#-get", &kRemoteNetwork, RemoteVerb::Get, RemoteSelector::Name, "subnets-include"},
    {"network#-list", &kRemoteNetwork, RemoteVerb::List},
    {"subnet#-set", &kRemoteSubnet, RemoteVerb::Set},
    {"subnet#-del-by-id", &kRemoteSubnet, RemoteVerb::Del, RemoteSelector::Id},
    {"subnet#-del-by-prefix", &kRemoteSubnet, RemoteVerb::Del, RemoteSelector::Prefix},
    {"subnet#-get-by-id", &kRemoteSubnet, RemoteVerb::Get, RemoteSelector::Id},
    {"subnet#-get-by-prefix", &kRemoteSubnet, RemoteVerb::Get, RemoteSelector::Prefix},
    {"subnet#-list", &kRemoteSubnet, RemoteVerb::List},
};

bool is_writing(const RemoteRow& row) {
    return row.verb == RemoteVerb::Set || row.verb == RemoteVerb::Del;
}

bool takes_one_tag(const RemoteRow& row) {
    return is_per_tag(row.kind->kind) && row.selector == RemoteSelector::Name;
}

bool takes_many_tags(const RemoteRow& row) {
    return !is_per_tag(row.kind->kind) && row.kind->kind != ObjectKind::Server &&
           (row.verb == RemoteVerb::Set || row.verb == RemoteVerb::List);
}

std::string remote_description(const RemoteRow& row) {
    const std::string object = std::string(row.kind->noun) + " in the database";
    if (row.verb == RemoteVerb::List) return "lists each " + object;
    if (row.verb == RemoteVerb::Set) return "adds or replaces the given " + object;
    return (row.verb == RemoteVerb::Del ? "deletes one " : "shows one ") + object;
}

std::string remote_arguments(const RemoteRow& row, bool with_tags, bool with_object) {
    std::string names = with_tags ? "remote server-tags" : "remote";
    if (with_object) names += " " + std::string(row.kind->list);
    if (is_writing(row)) names += " base-revision comment dry-run protect-leases";
    if (!row.arguments.empty()) names += " " + std::string(row.arguments);
    return names;
}

/// A row for one family, with the texts that its CommandRow refers to.
struct RemoteEntry {
    const RemoteRow* row;
    Family family;
    std::string says, known, documented;
};

const std::map<std::string, RemoteEntry, std::less<>>& remote_entries() {
    static const auto kEntries = [] {
        std::map<std::string, RemoteEntry, std::less<>> entries;
        for (const RemoteRow& row : kRemoteRows) {
            const std::string known =
                remote_arguments(row, /*with_tags=*/true, /*with_object=*/true);
            const std::string documented = remote_arguments(
                row, takes_one_tag(row) || takes_many_tags(row), row.verb != RemoteVerb::List);
            for (const Family family : {Family::V4, Family::V6}) {
                if (family == Family::V4 && row.selector == RemoteSelector::PdPool) continue;
                std::string name = "remote-" + std::string(row.name);
                std::ranges::replace(name, '#', family == Family::V4 ? '4' : '6');
                entries.emplace(
                    name, RemoteEntry{&row, family, remote_description(row), known, documented});
            }
        }
        return entries;
    }();
    return kEntries;
}

/// A frontend has one configuration database, so `remote` selects nothing. Scripts written for Kea
/// keep working if the type or the host is another one now.
Result<void> check_remote(Arguments& arguments) {
    const Json& remote = arguments.map("remote");
    if (arguments.wrong()) return fail(arguments.wrong()->text);
    Arguments fields(remote);
    const std::string type = fields.text("type", "mysql");
    if (type != "mysql" && type != "postgresql" && type != "sqlite") {
        fields.complain("'type' must be mysql, postgresql or sqlite");
    }
    const bool has_host = !fields.text("host", "").empty();
    if (fields.number("port", 0) > 65535 || (fields.has("port") && !has_host)) {
        fields.complain("'port' must be at most 65535, and needs a 'host'");
    }
    for (const auto& entry : remote.items()) {
        if (entry.key() == "type" || entry.key() == "host" || entry.key() == "port") continue;
        fields.complain("expected only 'type', 'host' and 'port', got '" + entry.key() + "'");
    }
    if (fields.wrong()) return fail("remote: " + fields.wrong()->text);
    return {};
}

/// Kea's rules: a per-tag object has exactly one tag, and other objects have a list only when they
/// are set or listed. [null] stands for no tag.
Result<Tags> tags_for(const RemoteRow& row, const Json& arguments) {
    const bool takes_one = takes_one_tag(row), takes_many = takes_many_tags(row);
    const auto list = arguments.find("server-tags");
    if (!takes_one && !takes_many) {
        if (list == arguments.end()) return Tags();
        return fail("'server-tags' parameter is forbidden: this command applies to any tag");
    }
    if (list == arguments.end() || !list->is_array() || list->empty() ||
        (takes_one && list->size() > 1)) {
        return fail(std::string("'server-tags' must be a list of ") +
                    (takes_one ? "exactly one tag" : "one or more tags") + ", such as [\"all\"]");
    }
    Tags tags;
    if (takes_many && *list == Json::array({Json()})) return tags;
    tags.reserve(list->size());
    for (const Json& one : *list) {
        auto tag = server_tag_of(one.is_string() ? one.get<std::string>() : "");
        if (!tag) return fail("server-tags: " + tag.error().message);
        tags.push_back(std::move(*tag));
    }
    std::ranges::sort(tags);
    return tags;
}

CommandAnswer run_remote(std::string_view name, const Json& given, Workspace& workspace) {
    const RemoteEntry& entry = remote_entries().find(name)->second;
    const RemoteRow& row = *entry.row;
    const Json none = Json::object();
    const Json& sent = given.is_null() ? none : given;
    Arguments arguments(sent);
    auto tags = check_remote(arguments).and_then([&] { return tags_for(row, sent); });
    if (!tags) return failed(tags.error().message);
    const RemoteCommand command{*row.kind, row.selector,     entry.family,
                                sent,      std::move(*tags), workspace};
    if (row.verb == RemoteVerb::Get) return remote_get(command);
    if (row.verb == RemoteVerb::List) return remote_list(command);
    const bool is_option = row.kind->kind == ObjectKind::Option;
    if (row.verb == RemoteVerb::Del) {
        return is_option ? remote_del_option(command) : remote_del(command);
    }
    for (const std::string& tag : command.tags) {
        if (tag == kAllServers || workspace.find({entry.family, ObjectKind::Server, tag})) continue;
        return failed("server '" + tag + "' does not exist: create it with " +
                      numbered("remote-server", entry.family) + "-set");
    }
    return is_option ? remote_set_option(command) : remote_set(command);
}

CommandAnswer remote_edit(const Edit& edit) {
    CommandAnswer answer = run_remote(edit.command, edit.arguments, edit.workspace);
    // Only a deletion of nothing is Empty, and that does not stop a list.
    if (edit.in_list && answer.result == CommandResult::Empty) answer.result = CommandResult::Done;
    return answer;
}

/// Reads the newest revision, which this frontend may not serve yet.
CommandAnswer remote_read(const CommandContext& context) {
    if (auto refusal = without_database(context, context.config.follows_database)) {
        return std::move(*refusal);
    }
    const auto state =
        read_state(context.frontend().revisions()->store(), context.served.merged_from->state);
    if (!state) return failed(state.error().message);
    const ConfigObjects none;
    Draft draft((*state)->objects);
    Workspace workspace(draft, none);
    CommandAnswer answer = run_remote(context.row->name, context.arguments, workspace);
    if (answer.result != CommandResult::Error) {
        answer.arguments["revision"] = (*state)->revision.number;
    }
    return answer;
}

std::vector<CommandRow> make_remote_rows() {
    std::vector<CommandRow> rows;
    rows.reserve(remote_entries().size());
    for (const auto& [name, entry] : remote_entries()) {
        const auto family = entry.family == Family::V4 ? CommandFamily::V4 : CommandFamily::V6;
        // The answers of the -get commands have these two beside the objects.
        const KnownArguments arguments{
            .known = entry.known, .related = "count revision", .documented = entry.documented};
        rows.push_back(is_writing(*entry.row)
                           ? edit_row(name, entry.says, remote_edit, family, arguments)
                           : CommandRow{name, entry.says, remote_read, family, Role::ReadOnly,
                                        RunsOn::ConfigThread, arguments});
        rows.back().flags = kNeedsConfigControl;
    }
    return rows;
}

}  // namespace

std::span<const CommandRow> remote_command_rows() {
    static const std::vector<CommandRow> kRows = make_remote_rows();
    return kRows;
}

}  // namespace leasehold
