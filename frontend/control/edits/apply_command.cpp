// config-apply: a list of edits as one change. Only the end result has to be a valid configuration.
#include <algorithm>
#include <map>

#include "base/text.h"
#include "config/document/section.h"
#include "config/keywords/keywords.h"
#include "control/arguments.h"
#include "control/configuration/change_review.h"
#include "control/edits/runner.h"
#include "control/host_arguments.h"

namespace leasehold {
namespace {

/// Such a replacement costs as much as the object's size, so many of them cost their square.
constexpr std::size_t kReplacementsMax = 1000;
constexpr std::string_view kArgumentsOfList[] = {"base-revision", "dry-run", kProtectLeases};

struct ListedEdit {
    const CommandRow* row;
    const Json* arguments;
    const Config* config;
};

/// nullptr: config-apply does not take this command.
const CommandRow* listable_row(const std::string& name) {
    static const auto kRows = [] {
        std::map<std::string_view, const CommandRow*> rows;
        for (const auto file : {subnet_edit_rows(), network_edit_rows(), class_edit_rows(),
                                remote_command_rows(), reservation_command_rows()}) {
            for (const CommandRow& row : file) {
                if (row.edit != nullptr || row.variant != nullptr) rows.emplace(row.name, &row);
            }
        }
        return rows;
    }();
    const auto found = kRows.find(name);
    return found == kRows.end() ? nullptr : found->second;
}

/// Chooses the family as for a single command. `asked` has the families that the request names.
Result<const Config*> config_for(const CommandRow& row, const Json& entry, const Json& arguments,
                                 const Configs& asked) {
    std::optional<Family> family;
    if (row.family == CommandFamily::V4) family = Family::V4;
    if (row.family == CommandFamily::V6) family = Family::V6;
    if (const auto service = entry.find("service"); service != entry.end()) {
        const Family named = *service == Json::array({"dhcp6"}) ? Family::V6 : Family::V4;
        if (*service != Json::array({numbered("dhcp", named)}) || family.value_or(named) != named) {
            return fail("'service' must be [\"dhcp4\"] or [\"dhcp6\"], and fit the command");
        }
        family = named;
    }
    if (!family) {
        family = asked.v6 && names_ipv6_address(arguments) ? Family::V6 : asked.main_family();
    }
    if (asked.of(*family) != nullptr) return asked.of(*family).get();
    return fail(numbered("DHCPv", *family) + " is not served here, or 'service' leaves it out");
}

Result<void> check_entry_keys(const Json& entry) {
    constexpr std::string_view kKeys[] = {"command", "arguments", "service", "comment"};
    for (const auto& [key, value] : entry.items()) {
        if (std::ranges::contains(kKeys, key)) continue;
        return fail("unsupported key '" + key + "': expected " + join(kKeys, ", "));
    }
    return {};
}

Result<ListedEdit> read_listed(const Json& entry, const Configs& asked) {
    static const Json kNone;
    const CommandRow* row = listable_row(text_at(entry, "command"));
    if (row == nullptr) {
        return fail(
            "expected a map whose 'command' changes a subnet, network, class or reservation, or is "
            "a remote- command that sets or deletes");
    }
    const Json& arguments = entry.contains("arguments") ? entry["arguments"] : kNone;
    const auto config = config_for(*row, entry, arguments, asked);
    if (!config) return std::unexpected(config.error());
    if (row->variant != nullptr) row = row->variant(row->name, arguments, **config);
    if (row == nullptr) {
        return fail(
            "config-apply cannot write to a hosts database: send the command by itself, "
            "or with \"operation-target\": \"memory\"");
    }
    if (row->has(kNeedsConfigControl) && !(*config)->follows_database) {
        return fail("the remote- commands need config-control");
    }
    if (std::string why = write_argument_fault(row->arguments, arguments); !why.empty()) {
        return fail(std::move(why));
    }
    for (const Json* map : {&entry, &arguments}) {
        for (const std::string_view name : kArgumentsOfList) {
            if (!map->contains(name)) continue;
            return fail("'" + std::string(name) + "' belongs in the arguments of config-apply");
        }
    }
    return check_entry_keys(entry).transform([&] { return ListedEdit{row, &arguments, *config}; });
}

CommandAnswer failed_at(const Json& commands, std::size_t place, const std::string& why) {
    constexpr std::size_t kNameMax = 60;
    const std::string name = text_at(commands[place], "command").substr(0, kNameMax);
    return {CommandResult::Error,
            "commands[" + std::to_string(place) + "]" + (name.empty() ? "" : " (" + name + ")") +
                ": " + why,
            {{"position", place}}};
}

/// For each object, the position of the last edit that touched it.
using LastEdits = std::map<ObjectKey, std::size_t>;

/// The edit of the first changed object among the places of the loader's errors.
std::optional<std::size_t> edit_at_fault(std::span<const std::string> places,
                                         const LastEdits& last_edits) {
    for (const std::string& place : places) {
        for (const auto& [key, position] : last_edits) {
            // The loader sees the objects of a tag under the names of those for "all".
            const std::string name = key.text();
            if (place == (is_per_tag(key.kind) ? name.substr(0, name.find('@')) + "@all" : name))
                return position;
        }
    }
    return std::nullopt;
}

/// Deltas keep their subnets open, and these commands do not look into a subnet.
bool leaves_subnets_open(std::string_view command) {
    return command.find("-delta-") != command.npos || command.starts_with("reservation-") ||
           command.starts_with("class-");
}

CommandAnswer run_listed(const Json& commands, std::span<const ListedEdit> edits,
                         Workspace& workspace, LastEdits& last_edits) {
    const bool in_database = edits[0].config->follows_database;
    last_edits.clear();
    for (std::size_t place = 0; place < edits.size(); ++place) {
        const ListedEdit& one = edits[place];
        if (!leaves_subnets_open(one.row->name)) workspace.close_subnets();
        const CommandAnswer own = one.row->edit(
            {one.row->name, *one.arguments, *one.config, workspace, in_database, true});
        if (own.result != CommandResult::Done) return failed_at(commands, place, own.text);
        for (const ObjectKey& key : workspace.take_touched()) last_edits[key] = place;
        if (const auto& [key, count] = workspace.most_replaced(); count > kReplacementsMax) {
            return failed_at(commands, place,
                             "the list rewrites " + key.text() + " more than " +
                                 std::to_string(kReplacementsMax) +
                                 " times: send it whole in one entry, or split the list");
        }
    }
    workspace.finish();
    return {CommandResult::Done,
            counted(edits.size(), "command") + " applied.",
            {{"count", workspace.draft().changes().size()}}};
}

CommandAnswer config_apply(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const Json& commands = arguments.list("commands");
    if (commands.empty()) arguments.complain("expected 'commands', a list of one or more commands");
    if (arguments.wrong()) return *arguments.wrong();
    std::vector<ListedEdit> edits;
    edits.reserve(commands.size());
    for (const Json& entry : commands) {
        const auto listed = read_listed(entry, context.asked.configs);
        if (!listed) return failed_at(commands, edits.size(), listed.error().message);
        if (!edits.empty() &&
            edits[0].config->follows_database != listed->config->follows_database) {
            return failed_at(commands, edits.size(),
                             "only one family has config-control: send a list for each family");
        }
        edits.push_back(*listed);
    }
    LastEdits last_edits;
    CommandAnswer answer = run_change(
        context, edits[0].config->follows_database,
        [&](Workspace& workspace) { return run_listed(commands, edits, workspace, last_edits); });
    const auto place = edit_at_fault(answer.faulty_places, last_edits);
    return place ? failed_at(commands, *place, answer.text) : answer;
}

constexpr CommandRow kApplyCommand[] = {
    {"config-apply", "runs a list of `commands` as one change, or none of them", config_apply,
     CommandFamily::Any, Role::Admin, RunsOn::ConfigThread,
     takes("base-revision commands comment dry-run protect-leases"), kTakesConfiguration},
};

}  // namespace

std::span<const CommandRow> apply_command_rows() { return kApplyCommand; }

}  // namespace leasehold
