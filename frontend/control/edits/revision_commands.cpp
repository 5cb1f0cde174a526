// The history of the configuration in the database: config-log, config-diff, config-revert and
// config-undo.
#include <algorithm>
#include <limits>

#include "base/text.h"
#include "config/objects/merge.h"
#include "config/objects/undo.h"
#include "control/arguments.h"
#include "control/edits/changes_json.h"
#include "control/edits/runner.h"

namespace leasehold {
namespace {

/// Each summary takes a statement.
constexpr std::size_t kSummariesMax = 100;
constexpr std::size_t kObstaclesShownMax = 3;

std::optional<CommandAnswer> without_history(const CommandContext& context) {
    return without_database(context, has_config_control(context.served));
}

Result<StatePtr> state_at(const CommandContext& context, std::optional<std::uint64_t> number) {
    return read_state(context.frontend().revisions()->store(), context.served.merged_from->state,
                      number);
}

std::size_t page_limit(Arguments& arguments, std::uint32_t otherwise) {
    const std::uint32_t limit = arguments.number("limit", otherwise);
    if (limit == 0) arguments.complain("'limit' parameter must not be 0.");
    return std::min<std::size_t>(limit, kChangesShownMax);
}

/// False once housekeeping has deleted the revision before this one. The database then no longer
/// knows what this one has replaced.
Result<bool> has_predecessor(ConfigStore& store, std::uint64_t number) {
    if (number == 1) return true;
    return store.revisions(number - 1, 1).transform([](const auto& found) {
        return !found.empty();
    });
}

/// `listed` has the entries of config-log, newest first.
Result<void> add_summaries(ConfigStore& store, Json& listed) {
    for (Json& entry : listed) {
        const auto number = entry["revision"].get<std::uint64_t>();
        const auto is_known = &entry == &listed.back() ? has_predecessor(store, number) : true;
        if (!is_known) return std::unexpected(is_known.error());
        if (!*is_known) break;
        const auto summary = store.summary_of(number);
        if (!summary) return std::unexpected(summary.error());
        entry["summary"] = summary_json(*summary);
    }
    return {};
}

CommandAnswer config_log(const CommandContext& context) {
    if (auto refusal = without_history(context)) return std::move(*refusal);
    constexpr std::uint64_t kNewest = std::numeric_limits<std::int64_t>::max();
    Arguments arguments(context.arguments);
    const std::uint64_t from =
        arguments.has("from") ? std::min(arguments.long_number("from"), kNewest) : kNewest;
    const bool summarizes = arguments.flag("summary", false);
    const std::size_t limit =
        std::min(page_limit(arguments, 100), summarizes ? kSummariesMax : kChangesShownMax);
    const std::optional<ObjectKey> object = object_argument(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    ConfigStore& store = context.frontend().revisions()->store();
    const auto found =
        object ? store.revisions_of(*object, from, limit + 1) : store.revisions(from, limit + 1);
    if (!found) return failed(found.error().message);
    Json answer{{"in-use", context.served.merged_from->state->revision.number},
                {"revisions", Json::array()}};
    const std::size_t count = std::min(found->size(), limit);
    for (const Revision& revision : std::span(*found).first(count)) {
        answer["revisions"].push_back({{"revision", revision.number},
                                       {"time", revision.made_at.us / 1'000'000},
                                       {"author", revision.author},
                                       {"comment", shown_comment(revision)}});
    }
    if (summarizes) {
        if (const auto added = add_summaries(store, answer["revisions"]); !added)
            return failed(added.error().message);
    }
    if (found->size() > limit) {
        Json& next = answer["next"] = {{"from", found->back().number}};
        if (object) next["object"] = arguments.map("object");
        if (summarizes) next["summary"] = true;
    }
    return {count == 0 ? CommandResult::Empty : CommandResult::Done,
            counted(count, "revision") + " found.", std::move(answer)};
}

CommandAnswer config_diff(const CommandContext& context) {
    if (auto refusal = without_history(context)) return std::move(*refusal);
    Arguments arguments(context.arguments);
    const auto revision = [&](const std::string& key) {
        return arguments.has(key) ? std::optional(arguments.long_number(key)) : std::nullopt;
    };
    const auto from = revision("from"), to = revision("to");
    const std::uint64_t offset = arguments.long_number("offset");
    const std::size_t limit = page_limit(arguments, kChangesShownMax);
    const std::optional<ObjectKey> object = object_argument(arguments);
    if (arguments.wrong()) return *arguments.wrong();
    const auto after = state_at(context, to);
    if (!after) return failed(after.error().message);
    const std::uint64_t last = (*after)->revision.number;
    const auto before = state_at(context, from.value_or(last == 0 ? 0 : last - 1));
    if (!before) return failed(before.error().message);
    ConfigObjects changes = changes_between((*before)->objects, (*after)->objects);
    if (object) std::erase_if(changes, [&](const auto& one) { return one.first != *object; });
    const Json range{{"from", (*before)->revision.number}, {"to", last}};
    Json answer = range;
    answer["count"] = changes.size();
    answer["summary"] = summary_json(summarize_changes((*before)->objects, changes));
    answer["changes"] = changes_json((*before)->objects, changes, offset, limit);
    const std::size_t shown = answer["changes"].size();
    if (shown > 0 && offset + shown < changes.size()) {
        (answer["next"] = range)["offset"] = offset + shown;
    }
    return {shown == 0 ? CommandResult::Empty : CommandResult::Done,
            counted(changes.size(), "object") + " changed.", std::move(answer)};
}

CommandAnswer config_revert(const CommandContext& context) {
    if (auto refusal = without_history(context)) return std::move(*refusal);
    Arguments arguments(context.arguments);
    if (!arguments.has("revision")) {
        arguments.complain("missing parameter 'revision': the revision to return to");
    }
    const std::uint64_t number = arguments.long_number("revision");
    if (arguments.wrong()) return *arguments.wrong();
    const auto old = state_at(context, number);
    if (!old) return failed(old.error().message);
    const std::string name = "revision " + std::to_string(number);
    const auto revert = [&](Workspace& workspace) -> CommandAnswer {
        Draft& draft = workspace.draft();
        for (const auto& [key, object] : changes_between(draft.objects(), (*old)->objects)) {
            draft.put(key, object);
        }
        return {CommandResult::Done,
                "Configuration reverted to " + name + ".",
                {{"count", draft.changes().size()}}};
    };
    return run_change(context, true, revert, "revert to " + name);
}

CommandAnswer refused_undo(const std::string& name, const std::vector<std::string>& obstacles) {
    const std::size_t shown = std::min(obstacles.size(), kObstaclesShownMax);
    std::string text =
        name + " cannot be undone by itself: " + join(std::span(obstacles).first(shown), "; ");
    if (shown < obstacles.size())
        text += "; and " + counted(obstacles.size() - shown, "more conflict");
    return {CommandResult::Conflict, text + ". Undo the later changes first, or edit the objects",
            nullptr};
}

CommandAnswer config_undo(const CommandContext& context) {
    if (auto refusal = without_history(context)) return std::move(*refusal);
    Arguments arguments(context.arguments);
    const std::uint64_t number = arguments.long_number("revision");
    if (number == 0) arguments.complain("expected 'revision': the revision to undo, from 1 on");
    if (const auto& wrong = arguments.wrong()) return *wrong;
    const std::string name = "revision " + std::to_string(number);
    const auto after = state_at(context, number);
    if (!after) return failed(after.error().message);
    const auto before = state_at(context, number - 1);
    if (!before)
        return failed("undoing " + name + " needs the one before it, but " +
                      before.error().message);
    const ConfigObjects& old = (*before)->objects;
    const ConfigObjects changes = changes_between(old, (*after)->objects);
    const auto undo = [&](Workspace& workspace) -> CommandAnswer {
        const auto obstacles = undo_changes(workspace.draft(), old, changes, workspace.of_file());
        if (!obstacles.empty()) return refused_undo(name, obstacles);
        return {CommandResult::Done,
                "The changes of " + name + " are undone.",
                {{"count", workspace.draft().changes().size()}}};
    };
    return run_change(context, true, undo, "undo " + name);
}

constexpr CommandRow kRevisionCommands[] = {
    {"config-log", "lists the revisions, newest first, with time, author and comment", config_log,
     CommandFamily::Any, Role::ReadOnly, RunsOn::ConfigThread, takes("from limit object summary"),
     kNeedsConfigControl},
    {"config-diff", "shows the objects that differ between the revisions `from` and `to`",
     config_diff, CommandFamily::Any, Role::ReadOnly, RunsOn::ConfigThread,
     takes("from limit object offset to"), kNeedsConfigControl},
    {"config-revert", "restores all objects of an earlier `revision`, as a new revision",
     config_revert, CommandFamily::Whole, Role::Admin, RunsOn::ConfigThread,
     takes("base-revision comment dry-run protect-leases revision"), kNeedsConfigControl},
    {"config-undo", "undoes one `revision` and keeps the later ones, as a new revision",
     config_undo, CommandFamily::Whole, Role::Admin, RunsOn::ConfigThread,
     takes("base-revision comment dry-run protect-leases revision"), kNeedsConfigControl},
};

}  // namespace

std::span<const CommandRow> revision_command_rows() { return kRevisionCommands; }

}  // namespace leasehold
