// The configuration: config-get, config-hash-get, config-test, config-set, config-reload.
#include "base/text.h"
#include "config/document/section.h"
#include "config/document/tool_view.h"
#include "config/load.h"
#include "config/objects/merge.h"
#include "config/objects/mistakes.h"
#include "config/written.h"
#include "control/arguments.h"
#include "control/command.h"
#include "control/configuration/change_review.h"
#include "control/configuration/config_hash.h"
#include "control/configuration/edits.h"
#include "control/configuration/named_files.h"
#include "control/configuration/shared_config_set.h"
#include "control/configuration/shown_for_tools.h"
#include "control/effective_document.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

/// The arguments of config-get's answer to this recipient.
Json shown_document(const CommandContext& context, const Asked& asked) {
    const Configs& configs = asked.configs;
    Json document = effective_document(configs);
    const std::string hash =
        configs.merged_from ? config_hash(configs) : document_hash(document, configs);
    const std::string name = context.frontend().status().name;
    const auto cluster = context.frontend().cluster();
    for (const Family family : configs.families()) {
        // The cluster's status has only the relationships of the main family.
        const bool is_main = family == context.served.main_family();
        show_for_tools(document, *configs.of(family),
                       is_main ? configs.process->loggers : configs.process->unused_loggers, name,
                       is_main && cluster ? &*cluster : nullptr);
        // Many tools send back only this section, so it carries a copy of the hash.
        if (configs.of(family)->follows_database) {
            document[numbered("Dhcp", family)]["config-control"][std::string(kSectionHashKey)] =
                hash;
        }
    }
    // Tools for Kea's control agent look for the services in this section.
    if (asked.is_agent) document.update(effective_agent(configs));
    // Stork would take a DHCP service that shows this section for kea-dhcp-ddns.
    if (!asked.is_one_service) document.update(effective_ddns(configs));
    document["hash"] = hash;
    return document;
}

CommandAnswer config_get(const CommandContext& context) {
    return {CommandResult::Done, "", shown_document(context, context.asked)};
}

CommandAnswer config_hash_get(const CommandContext& context) {
    return {CommandResult::Done, "", {{"hash", config_hash(context.asked.configs)}}};
}

/// Answers with the hash that config-get now shows to the same service. The configuration is
/// already in use, so the command has succeeded even if there is no memory for the hash.
CommandAnswer configured(const CommandContext& context) {
    Configs configs = context.frontend().configs();
    const std::vector<Family> asked = context.asked.configs.families();
    if (asked != context.served.families()) configs = configs.only(asked.front());
    CommandAnswer answer{CommandResult::Done, "Configuration successful.", nullptr};
    if (!has_memory_for([&] { answer.arguments = {{"hash", config_hash(configs)}}; })) {
        answer.text += " There is too little memory to compute its hash.";
    }
    return answer;
}

AllowedFiles allowed_files(const CommandContext& context) {
    std::vector<NamedFile> in_use = named_files(context.served.written->root());
    for (const std::string& path : context.served.written->dns_files()) {
        in_use.push_back({"config-file", path});
    }
    // config-get shows logs by their full names, and tools send those back.
    const ProcessSettings& process = *context.served.process;
    for (const auto* loggers : {&process.loggers, &process.unused_loggers}) {
        for (const LoggerConfig& logger : *loggers) {
            for (const LogOutputConfig& to : logger.outputs) {
                in_use.push_back({"output", to.output, NamedFile::Use::Output});
            }
        }
    }
    return {in_use, context.frontend().own_folders()};
}

/// False while the frontend still waits for its first revision.
bool follows_revisions(const CommandContext& context) {
    return context.served.merged_from != nullptr && context.frontend().revisions() != nullptr;
}

CommandAnswer set_shared(const CommandContext& context, ConfigTree tree, bool dry_run) {
    const Json shown = shown_document(context, {context.served, /*is_agent=*/true});
    return set_shared_config(context, std::move(tree), shown, dry_run);
}

Result<ConfigTree> sent_tree(const CommandContext& context, ChangeReview& review) {
    return replaced_by(context.arguments, context.served, context.asked.configs,
                       std::bind_front(&ChangeReview::is_used_subnet_id, &review));
}

/// What the review of a whole configuration has found.
struct WholeReview {
    Result<void> accepted;
    std::vector<std::string> mistakes;
};

WholeReview review_whole(const CommandContext& context, ChangeReview& review,
                         const Configs& wanted) {
    return {review.check(address_changes(context.served, wanted)),
            likely_mistakes(wanted, /*repeats_notes=*/true)};
}

/// nullopt: the tree does not load.
std::optional<WholeReview> review_tree(const CommandContext& context, ChangeReview& review,
                                       ConfigTree tree) {
    const LoadedConfig loaded = context.frontend().compile(std::move(tree));
    if (loaded.configs.empty()) return std::nullopt;
    return review_whole(context, review, loaded.configs);
}

CommandAnswer with_mistakes(CommandAnswer answer, std::optional<WholeReview> found) {
    if (found) add_mistakes(answer, std::move(found->mistakes));
    return answer;
}

/// Fails as config-set would, and changes nothing.
CommandAnswer try_set(const CommandContext& context, ConfigTree tree) {
    const auto objection = context.frontend().check(tree);
    if (!objection || !objection->empty())
        return failed(objection ? *objection : objection.error().message);
    if (follows_revisions(context)) {
        CommandAnswer set = set_shared(context, std::move(tree), /*dry_run=*/true);
        if (set.result != CommandResult::Done) return set;
    }
    return dry_run_answer("use this configuration");
}

/// The answer after a switch. A confirmed one is reviewed only now, so it never waits for that.
CommandAnswer switched(const CommandContext& context, ChangeReview& review,
                       std::optional<WholeReview> found) {
    if (!found) {
        review.check_switch(context.served);
        (void)has_memory_for([&] {
            found = WholeReview{
                {}, likely_mistakes(context.frontend().configs(), /*repeats_notes=*/true)};
        });
    }
    return with_mistakes(configured(context), std::move(found));
}

CommandAnswer set_reviewed(const CommandContext& context, ChangeReview& review) {
    auto tree = sent_tree(context, review);
    if (!tree) return failed(tree.error().message);
    const AllowedFiles files = allowed_files(context);
    tree->may_read = files.for_loader();
    if (const auto allowed = files.check(tree->root); !allowed)
        return failed(allowed.error().message);
    auto found = review.comes_first() ? review_tree(context, review, *tree) : std::nullopt;
    const bool is_refused = found && !found->accepted;
    if (context.is_dry_run() || is_refused) {
        CommandAnswer tried = try_set(context, std::move(*tree));
        if (tried.result != CommandResult::Done) {
            review.forget();
            return tried;
        }
        return is_refused ? failed(found->accepted.error().message)
                          : with_mistakes(std::move(tried), std::move(found));
    }
    Json revision;
    if (follows_revisions(context)) {
        CommandAnswer set = set_shared(context, std::move(*tree), /*dry_run=*/false);
        if (set.result != CommandResult::Done) return set;
        revision = set.arguments["revision"];
    } else if (const auto done = context.frontend().use(std::move(*tree)); !done) {
        return failed(done.error().message);
    }
    CommandAnswer answer = switched(context, review, std::move(found));
    if (!revision.is_null()) answer.arguments["revision"] = revision;
    return answer;
}

/// Scripts test a file before they reload it, so a valid one passes even if config-set refuses it.
CommandAnswer test_reviewed(const CommandContext& context, ChangeReview& review) {
    auto tree = sent_tree(context, review);
    if (!tree) return failed(tree.error().message);
    const AllowedFiles files = allowed_files(context);
    tree->may_read = files.for_loader();
    const auto allowed = files.check(tree->root);
    if (!allowed) files.avoid_refused(tree->root);
    const bool is_shared = follows_revisions(context);
    const auto sane = context.frontend().check(*tree);
    if (!sane) return failed(sane.error().message);
    std::string objection =
        allowed ? *sane : allowed.error().message + ". Such files were not checked.";
    if (is_shared && objection.empty()) {
        objection = set_shared(context, *tree, /*dry_run=*/true).text;
    }
    // Under config-control, what config-set refuses may be a file without the database's subnets.
    std::optional<WholeReview> found;
    if (!is_shared || objection.empty()) {
        found = review_tree(context, review, std::move(*tree));
        if (found && !found->accepted) return failed(found->accepted.error().message);
    } else if (context.arguments.value(kProtectLeases, false)) {
        return failed("the leases were not checked, because config-set would refuse it: " +
                      objection);
    }
    return with_mistakes(
        {CommandResult::Done,
         "Configuration seems sane. Control-socket, hook-libraries, and D2 configuration were "
         "sanity checked, but not applied." +
             (objection.empty() ? "" : " config-set would refuse it: " + objection),
         nullptr},
        std::move(found));
}

CommandAnswer reload_reviewed(const CommandContext& context, ChangeReview& review) {
    const std::string failure = "Config reload failed: ";
    const PreparedReload reload = context.frontend().prepare_reload();
    std::optional<WholeReview> found;
    if (reload.wanted && review.comes_first())
        found = review_whole(context, review, *reload.wanted);
    if (found && !found->accepted) return failed(found->accepted.error().message);
    if (context.is_dry_run()) {
        if (!reload.wanted) return failed(failure + reload.wanted.error().message);
        return with_mistakes(dry_run_answer("read the file again"), std::move(found));
    }
    // A wrong file is applied too, so that it fails with its lines in the log.
    const auto done = reload.apply();
    if (!done) return failed(failure + done.error().message);
    return switched(context, review, std::move(found));
}

template <CommandAnswer (*run)(const CommandContext&, ChangeReview&), bool dry_run = false>
CommandAnswer with_review(const CommandContext& context) {
    Arguments arguments(context.arguments);
    const LeaseProtection protection = lease_protection_in(arguments);
    if (arguments.has(kProtectLeases) && arguments.wrong()) return *arguments.wrong();
    ChangeReview review(context.frontend(), dry_run || context.is_dry_run(), protection);
    return review.added_to(run(context, review));
}

constexpr KnownArguments kSendsConfiguration{
    .documented = "Control-agent Dhcp4 Dhcp6 DhcpDdns dry-run hash protect-leases"};

constexpr CommandRow kConfigCommands[] = {
    {"config-get", "shows the configuration in use, and its hash", config_get,
     CommandFamily::ByService},
    {"config-hash-get",
     "shows only the hash, which is the same on frontends that are configured alike",
     config_hash_get, CommandFamily::ByService},
    {"config-test", "checks a configuration, and does not use it", with_review<test_reviewed, true>,
     CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread, kSendsConfiguration,
     kTakesConfiguration},
    {"config-set", "uses a configuration until the next reload, or makes a revision of it",
     with_review<set_reviewed>, CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread,
     kSendsConfiguration, kTakesConfiguration},
    {"config-reload", "reads the configuration file again, as SIGHUP does",
     with_review<reload_reviewed>, CommandFamily::ByService, Role::Admin, RunsOn::ConfigThread,
     takes("dry-run protect-leases")},
};

}  // namespace

std::span<const CommandRow> config_command_rows() { return kConfigCommands; }

}  // namespace leasehold
