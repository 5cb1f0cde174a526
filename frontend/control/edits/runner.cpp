#include "control/edits/runner.h"

#include <algorithm>

#include "base/text.h"
#include "config/objects/merge.h"
#include "config/objects/mistakes.h"
#include "config/written.h"
#include "control/arguments.h"
#include "control/configuration/change_review.h"
#include "control/configuration/config_hash.h"
#include "control/edits/changes_json.h"
#include "control/service/older_frontends.h"

namespace leasehold {
namespace {

void add_findings(CommandAnswer& answer, const ChangeFindings& findings) {
    for (const std::string& note : findings.notes) add_sentence(answer, "Note: " + note);
    add_mistakes(answer, findings.mistakes);
}

void show_dry_run(CommandAnswer& answer, const ConfigObjects& before,
                  const ConfigObjects& changes) {
    answer.text = "The dry run found no error. The command would change " +
                  counted(changes.size(), "object") + ".";
    answer.arguments["summary"] = summary_json(summarize_changes(before, changes));
    const Json& shown = answer.arguments["changes"] = changes_json(before, changes);
    if (shown.size() < changes.size()) {
        add_sentence(answer, "The answer shows the first " + std::to_string(shown.size()) + ".");
    }
}

/// The live frontends of the same families whose last report in gossip has another hash.
std::vector<std::string> differing_frontends(ControlledFrontend& frontend) {
    const auto cluster = frontend.cluster();
    if (!cluster || cluster->members.size() < 2) return {};
    const Configs configs = frontend.configs();
    const std::uint64_t own = std::stoull(config_hash(configs).substr(0, 16), nullptr, 16);
    std::vector<std::string> names;
    for (const MemberStatus& status : cluster->members) {
        const Member& member = status.member;
        if (member.name != cluster->self && member.state == MemberState::Alive &&
            member.report.dhcp6_alone == (configs.v4 == nullptr) &&
            member.report.configuration != 0 && member.report.configuration != own) {
            names.push_back(member.name);
        }
    }
    return names;
}

void name_differing_frontends(CommandAnswer& answer, ControlledFrontend& frontend) {
    const std::vector<std::string> names = differing_frontends(frontend);
    if (names.empty()) return;
    add_sentence(answer, "These frontends now have another configuration: " + join(names, ", ") +
                             ". Send them the command too, or use config-control.");
    answer.arguments["differing-frontends"] = names;
}

/// Loads the draft as separate objects, so that errors and notes name the object and not a place in
/// the tree.
ObjectResult<ChangeFindings> check_as_objects(const ControlledFrontend& frontend,
                                              const ConfigTree& tree, const ConfigObjects& base,
                                              const Draft& draft) {
    return check_change({without_objects(tree.root), tree.origins}, base, draft,
                        [&](ConfigTree merged) { return frontend.compile(std::move(merged)); });
}

CommandAnswer invalid_change(const ObjectError& error) {
    CommandAnswer answer = failed(error.message);
    answer.faulty_places = error.places;
    return answer;
}

CommandAnswer edit_draft(Draft& draft, const ConfigObjects& of_file, const DraftChange& change,
                         ChangeReview& review) {
    Workspace workspace(draft, of_file, std::bind_front(&ChangeReview::is_used_subnet_id, &review));
    CommandAnswer answer = change(workspace);
    workspace.finish();
    return answer;
}

CommandAnswer change_memory(const CommandContext& context, const ChangeRequest& request,
                            const DraftChange& change, ChangeReview& review) {
    if (request.base) {
        return failed("'base-revision' needs config-control: without it there are no revisions");
    }
    // If the other family follows the database, its objects must not become part of the file.
    const Configs& served = context.served;
    const ConfigTree& tree =
        served.merged_from ? *served.merged_from->file : served.written->tree();
    const ConfigObjects base = split(tree.root);
    Draft draft(base);
    CommandAnswer answer = edit_draft(draft, {}, change, review);
    if (answer.result != CommandResult::Done) return answer;
    if (request.dry_run) show_dry_run(answer, base, draft.changes());
    if (draft.changes().empty()) return answer;
    ControlledFrontend& frontend = context.frontend();
    const auto accepted = review.check(address_changes({}, base, draft.objects()));
    const bool only_checks = request.dry_run || !accepted;
    const auto done = with_changes(tree, draft.changes()).and_then([&](ConfigTree changed) {
        return only_checks ? frontend.check(std::move(changed)).transform([](const std::string&) {})
                           : frontend.use(std::move(changed));
    });
    // An error in the change comes before the question whether its sender means it.
    if (!done) review.forget();
    if (done && !accepted) return failed(accepted.error().message);
    if (done && !request.dry_run) {
        name_differing_frontends(answer, frontend);
        const Configs changed = frontend.configs();
        std::vector<std::string> mistakes;
        for (const Family family : changed.families())
            mistakes.append_range(likely_mistakes(*changed.of(family), draft.changes()));
        add_mistakes(answer, std::move(mistakes));
        return answer;
    }
    const auto findings = check_as_objects(frontend, tree, base, draft);
    if (!done) return findings ? failed(done.error().message) : invalid_change(findings.error());
    if (findings) add_findings(answer, *findings);
    return answer;
}

/// Also follows a revision that another frontend has written, so that the sender of a repeated
/// command finds its result here.
void serve_revision(CommandAnswer& answer, const CommandContext& context, const StatePtr& state) {
    if (context.served.merged_from->state->revision.is_same(state->revision)) return;
    const auto followed = context.frontend().revisions()->follow(state);
    if (followed) {
        const Configs served = context.frontend().configs();
        if (served.merged_from->state->revision.number < state->revision.number) {
            add_sentence(answer,
                         "It splits a shared network, so frontends switch to it in 5 s, or once "
                         "the network is whole again");
        }
        return;
    }
    answer.arguments["in-use"] = false;
    add_sentence(answer, "The database has revision " + std::to_string(state->revision.number) +
                             ", but this frontend cannot serve it, and keeps its previous one: " +
                             followed.error().message);
}

/// A limited caller's rights were checked against the revision that this frontend serves, but its
/// command edits the newest one.
bool has_other_subnets(const ConfigState& served, const ConfigState& newest, Family family) {
    const auto is_same = [](const auto& left, const auto& right) {
        return left.first == right.first && left.second->revision == right.second->revision;
    };
    return !std::ranges::equal(objects_of(served.objects, family, ObjectKind::Subnet),
                               objects_of(newest.objects, family, ObjectKind::Subnet), is_same);
}

/// A frontend that does not know a keyword refuses the revision, and serves nobody after a restart.
Result<void> check_older_frontends(ControlledFrontend& frontend, const ConfigObjects& changes) {
    constexpr int kSchemaWithExpectedServers = 20;
    const bool sets_keyword = std::ranges::any_of(changes, [](const auto& one) {
        return one.second != nullptr && one.first.kind == ObjectKind::Global &&
               name_without_tag(one.first, *one.second) == "expected-servers";
    });
    if (!sets_keyword) return {};
    const auto older = frontends_before_schema(frontend, kSchemaWithExpectedServers);
    if (older.empty()) return {};
    return fail("nothing was changed, because these frontends do not know expected-servers: " +
                some_names(older) + ". Upgrade them first");
}

CommandAnswer change_database(const CommandContext& context, ChangeRequest request,
                              const DraftChange& change, ChangeReview& review) {
    if (auto refusal = without_database(context, true)) return std::move(*refusal);
    RevisionTopic& revisions = *context.frontend().revisions();
    const MergedFrom& sources = *context.served.merged_from;
    request.write_id = revisions.random_number();
    const ConfigObjects of_file = split(sources.file->root);
    request.review = [&](const ConfigObjects& before, const ConfigObjects& after) {
        const auto frontends = revisions.store().uses().value_or(std::vector<ConfigUse>());
        return review.check(address_changes(of_file, before, after, frontends));
    };
    CommandAnswer answer;
    request.on_invalid = [&](const ObjectError& error) { answer = invalid_change(error); };
    const auto edit = [&](Draft& draft, const ConfigState& newest) -> Result<void> {
        const bool is_unchecked = context.caller.is_limited() &&
                                  has_other_subnets(*sources.state, newest, context.config.family);
        answer = is_unchecked ? failed(
                                    "the subnets have changed, and this frontend does not serve "
                                    "that revision yet: try again")
                              : edit_draft(draft, of_file, change, review);
        if (answer.result != CommandResult::Done) return fail(answer.text);
        return check_older_frontends(context.frontend(), draft.changes());
    };
    const auto result =
        write_change(revisions.store(), sources.state, request, edit, *sources.file,
                     [&](ConfigTree tree) { return context.frontend().compile(std::move(tree)); });
    if (answer.result != CommandResult::Done) return answer;
    if (!result) return failed(result.error().message);
    const Revision& newest = result->after->revision;
    if (result->kind == ChangeResult::Kind::Outdated) {
        return {CommandResult::Conflict,
                "the newest revision is " + std::to_string(newest.number) + ", not " +
                    std::to_string(*request.base) +
                    ", so nothing was changed: see the difference with config-diff, and try again",
                {{"revision", newest.number}}};
    }
    answer.arguments["revision"] = newest.number;
    if (request.dry_run) {
        show_dry_run(answer, result->before->objects, result->changes);
    } else {
        if (result->changes.empty()) add_sentence(answer, "Nothing had to change.");
        serve_revision(answer, context, result->after);
    }
    add_findings(answer, result->findings);
    return answer;
}

}  // namespace

CommandAnswer run_change(const CommandContext& context, bool in_database, const DraftChange& change,
                         const std::string& comment) {
    Arguments arguments(context.arguments);
    ChangeRequest request{context.caller.name, arguments.text("comment", comment)};
    if (arguments.has("base-revision")) request.base = arguments.long_number("base-revision");
    request.dry_run = arguments.flag("dry-run", false);
    ChangeReview review(context.frontend(), request.dry_run, lease_protection_in(arguments),
                        context.row->name);
    if (arguments.wrong()) return *arguments.wrong();
    CommandAnswer answer = in_database
                               ? change_database(context, std::move(request), change, review)
                               : change_memory(context, request, change, review);
    review.hide_other_subnets(context);
    return review.added_to(std::move(answer));
}

std::optional<CommandAnswer> without_database(const CommandContext& context, bool follows) {
    if (!follows) {
        return CommandAnswer{
            CommandResult::Unsupported,
            "'" + std::string(context.row->name) +
                "' needs the configuration in the database: add config-control to the file, or "
                "change this frontend alone with the subnet, network and class commands",
            nullptr};
    }
    if (context.frontend().revisions() != nullptr && context.served.merged_from) {
        return std::nullopt;
    }
    return failed(
        "this frontend has not read its configuration from the database yet: try again when it is "
        "ready, or ask another frontend");
}

CommandAnswer run_edit(const CommandContext& context) {
    const CommandRow& row = *context.row;
    const bool in_database = context.config.follows_database;
    if (row.has(kNeedsConfigControl) && !in_database) return *without_database(context, false);
    return run_change(context, in_database, [&](Workspace& workspace) {
        return row.edit({row.name, context.arguments, context.config, workspace, in_database});
    });
}

}  // namespace leasehold
