// The configuration: config-get, config-hash-get, config-test, config-set, config-reload.
#include "config/document/section.h"
#include "control/command_table.h"
#include "control/configuration/config_hash.h"
#include "control/configuration/config_relationships.h"
#include "control/configuration/left_out.h"
#include "control/configuration/named_files.h"
#include "control/effective_document.h"

namespace leasehold {
namespace {

Json document_of(const Config& config, const std::string& server_name) {
    Json document = effective_document(config);
    // The file need not say who we are; tools find their way among servers by it. A server
    // that is none of the peers has no name there that could be loaded again.
    std::size_t place = 0;
    for (Json* relationship : relationships_of(document)) {
        if (place == config.high_availability.size()) break;
        const HaRelationship& loaded = config.high_availability[place++];
        const std::string own = loaded.own_name.empty() ? server_name : loaded.own_name;
        if (loaded.peer(own) != nullptr) {
            (*relationship)["this-server-name"] = own;
        } else {
            relationship->erase("this-server-name");
        }
    }
    return document;
}

CommandAnswer config_get(const Json&, ControlledFrontend& frontend, const Asked& asked) {
    const Configs& configs = asked.configs;
    const std::string name = frontend.status().name;
    Json document = Json::object();
    for (const Family family : configs.families()) {
        document.update(document_of(*configs.of(family), name));
    }
    // Tools for Kea's control agent look there for the services.
    if (asked.is_agent) document.update(Json::parse(configs.main()->agent_document));
    document["hash"] = document_hash(document);
    return {CommandResult::Done, "", std::move(document)};
}

CommandAnswer config_hash_get(const Json&, ControlledFrontend& frontend) {
    return {CommandResult::Done, "", {{"hash", config_hash(frontend.configs())}}};
}

/// The text of the configuration in a command. Where this frontend serves both families, as two
/// servers of Kea's would, a family that the command leaves out stays as it is.
Result<std::string> document_in(const Json& arguments, const ControlledFrontend& frontend,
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
    const Json before = written_document(frontend.configs());
    document = with_kept_settings(document, before);
    return check_named_files(document, before).map([&] { return to_text(document); });
}

CommandAnswer in_use(const ControlledFrontend& frontend) {
    return {CommandResult::Done,
            "Configuration successful.",
            {{"hash", config_hash(frontend.configs())}}};
}

CommandAnswer config_set(const Json& arguments, ControlledFrontend& frontend, const Asked& asked) {
    const auto done =
        document_in(arguments, frontend, asked).and_then([&](const std::string& document) {
            return frontend.use(document);
        });
    return done ? in_use(frontend) : failed(done.error().message);
}

CommandAnswer config_test(const Json& arguments, ControlledFrontend& frontend, const Asked& asked) {
    const auto sane =
        document_in(arguments, frontend, asked).and_then([&](const std::string& document) {
            return frontend.check(document);
        });
    if (!sane) return failed(sane.error().message);
    return {CommandResult::Done,
            "Configuration seems sane. Control-socket, hook-libraries, and D2 configuration were "
            "sanity checked, but not applied." +
                (sane->empty() ? "" : " config-set would refuse it: " + *sane),
            nullptr};
}

CommandAnswer config_reload(const Json&, ControlledFrontend& frontend) {
    const auto done = frontend.reload();
    if (!done) return failed("Config reload failed: " + done.error().message);
    return in_use(frontend);
}

constexpr CommandRow kConfigCommands[] = {
    {"config-get", "shows the configuration in use, and its hash", config_get},
    {"config-hash-get",
     "shows only the hash, which is the same on frontends that are configured alike",
     config_hash_get},
    {"config-test", "checks a configuration, and does not use it", config_test, Role::Admin},
    {"config-set", "serves by a configuration until the file is read again", config_set,
     Role::Admin},
    {"config-reload", "reads the configuration file again, as SIGHUP does", config_reload,
     Role::Admin},
};

}  // namespace

std::span<const CommandRow> config_command_rows() { return kConfigCommands; }

}  // namespace leasehold
