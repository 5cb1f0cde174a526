// The configuration: config-get, config-hash-get, config-test, config-set, config-reload.
#include "config/document/section.h"
#include "control/command.h"
#include "control/configuration/config_hash.h"
#include "control/configuration/left_out.h"
#include "control/configuration/named_files.h"
#include "control/configuration/shown_for_tools.h"
#include "control/effective_document.h"

namespace leasehold {
namespace {

CommandAnswer config_get(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    const Asked& asked = context.asked;
    const Configs& configs = asked.configs;
    Json document = Json::object();
    for (const Family family : configs.families()) {
        document.update(effective_document(*configs.of(family)));
    }
    const std::string hash = document_hash(document);
    const std::string name = frontend.status().name;
    const auto cluster = frontend.cluster();
    for (const Family family : configs.families()) {
        // The cluster's status has the relationships of the main family only.
        const bool is_known = cluster && family == frontend.configs().main_family();
        show_for_tools(document, *configs.of(family), name, is_known ? &*cluster : nullptr);
    }
    // Tools for Kea's control agent look there for the services.
    if (asked.is_agent) document.update(effective_agent(*configs.main()));
    document["hash"] = hash;
    return {CommandResult::Done, "", std::move(document)};
}

/// The hash that config-get shows now to the same service.
Json hash_for(const Asked& asked, const ControlledFrontend& frontend) {
    Configs configs = frontend.configs();
    if (asked.configs.v4 == nullptr) configs.v4 = nullptr;
    if (asked.configs.v6 == nullptr) configs.v6 = nullptr;
    return {{"hash", config_hash(configs)}};
}

CommandAnswer config_hash_get(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    const Asked& asked = context.asked;
    return {CommandResult::Done, "", hash_for(asked, frontend)};
}

/// The configuration is in use by now, so the command has succeeded even without its hash.
CommandAnswer configured(const Asked& asked, const ControlledFrontend& frontend) {
    CommandAnswer answer{CommandResult::Done, "Configuration successful.", nullptr};
    if (!has_memory_for([&] { answer.arguments = hash_for(asked, frontend); })) {
        answer.text += " There is too little memory to compute its hash.";
    }
    return answer;
}

/// A configuration from a command.
struct SentDocument {
    Json document;
    Json in_use;  ///< for check_named_files()
};

/// Where this frontend serves both families, as two
/// servers of Kea's would, a family that the command leaves out stays as it is.
Result<SentDocument> document_in(const Json& arguments, const ControlledFrontend& frontend,
                                 const Asked& asked) {
    if (!arguments.is_object()) return fail("Missing mandatory 'arguments' parameter.");
    const Configs& configs = asked.configs;
    Json document = Json::object();
    for (const Family family : configs.families()) {
        const std::string name = numbered("Dhcp", family);
        const auto section = arguments.find(name);
        if (section == arguments.end()) continue;
        if (!section->is_object()) return fail("'" + name + "' parameter expected to be a map.");
        document[name] = *section;
        keep_ids(document[name], *configs.of(family));
    }
    if (arguments.contains("Control-agent")) document["Control-agent"] = arguments["Control-agent"];
    if (document.empty()) {
        return fail("Missing mandatory '" + numbered("Dhcp", configs.main_family()) +
                    "' parameter.");
    }
    for (const auto& [key, value] : arguments.items()) {
        // What config-get has put there may come back.
        if (key == "hash" || document.contains(key)) continue;
        return fail("Unsupported '" + key + "' parameter.");
    }
    const Configs served = frontend.configs();
    Json before = written_document(served);
    document = with_kept_settings(document, before);
    // config-get shows logs by their full names, which may come back.
    for (const Family family : served.families()) {
        for (const LoggerConfig& logger : served.of(family)->loggers) {
            for (const LogOutputConfig& to : logger.outputs) {
                before["logs"].push_back({{"output", to.output}});
            }
        }
    }
    return SentDocument{std::move(document), std::move(before)};
}

CommandAnswer config_set(const CommandContext& context) {
    const Json& arguments = context.arguments;
    ControlledFrontend& frontend = context.frontend();
    const Asked& asked = context.asked;
    const auto sent = document_in(arguments, frontend, asked);
    if (!sent) return failed(sent.error().message);
    const auto done =
        check_named_files(sent->document, sent->in_use, frontend.own_folders()).and_then([&] {
            return frontend.use(to_text(sent->document));
        });
    if (!done) return failed(done.error().message);
    return configured(asked, frontend);
}

/// Scripts test a file before they reload it, so a valid one passes even if config-set refuses it.
CommandAnswer config_test(const CommandContext& context) {
    const Json& arguments = context.arguments;
    ControlledFrontend& frontend = context.frontend();
    const Asked& asked = context.asked;
    auto sent = document_in(arguments, frontend, asked);
    if (!sent) return failed(sent.error().message);
    const auto allowed = check_named_files(sent->document, sent->in_use, frontend.own_folders());
    if (!allowed) avoid_refused_files(sent->document, sent->in_use, frontend.own_folders());
    const auto sane = frontend.check(to_text(sent->document));
    if (!sane) return failed(sane.error().message);
    const std::string objection =
        allowed ? *sane : allowed.error().message + ". Such files were not checked.";
    return {CommandResult::Done,
            "Configuration seems sane. Control-socket, hook-libraries, and D2 configuration were "
            "sanity checked, but not applied." +
                (objection.empty() ? "" : " config-set would refuse it: " + objection),
            nullptr};
}

CommandAnswer config_reload(const CommandContext& context) {
    ControlledFrontend& frontend = context.frontend();
    const Asked& asked = context.asked;
    const bool is_for_all = asked.configs.families() == frontend.configs().families();
    const auto done = frontend.reload();
    if (!done) return failed("Config reload failed: " + done.error().message);
    return configured(is_for_all ? Asked{frontend.configs()} : asked, frontend);
}

constexpr CommandRow kConfigCommands[] = {
    {"config-get", "shows the configuration in use, and its hash", config_get,
     CommandFamily::ByService},
    {"config-hash-get",
     "shows only the hash, which is the same on frontends that are configured alike",
     config_hash_get, CommandFamily::ByService},
    {"config-test", "checks a configuration, and does not use it", config_test,
     CommandFamily::ByService, Role::Admin, RunsOn::CommandThread, takes(""), kTakesConfiguration},
    {"config-set", "serves by a configuration until the file is read again", config_set,
     CommandFamily::ByService, Role::Admin, RunsOn::CommandThread, takes(""), kTakesConfiguration},
    {"config-reload", "reads the configuration file again, as SIGHUP does", config_reload,
     CommandFamily::ByService, Role::Admin},
};

}  // namespace

std::span<const CommandRow> config_command_rows() { return kConfigCommands; }

}  // namespace leasehold
