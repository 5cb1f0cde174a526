// Kea's ha- commands, and cluster-status. Frontends never copy leases to each other, so there is
// nothing to synchronise.
#include "config/document/section.h"
#include "control/command.h"
#include "control/service/ha_status.h"
#include "domain/settings/process_settings.h"

namespace leasehold {
namespace {

/// Kea's "server-name" selects a relationship by one of its peers. Empty if it is absent.
Result<std::string> server_name(const Json& arguments) {
    if (arguments.is_null()) return "";
    if (!arguments.is_object()) return fail("arguments must be a map");
    const auto name = arguments.find("server-name");
    if (name == arguments.end()) return "";
    if (!name->is_string()) return fail("'server-name' must be a string");
    return name->get<std::string>();
}

CommandAnswer order(const CommandContext& context,
                    std::function<HaAnswer(Relationship&, MonotonicTime)> what) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    const auto answer = context.frontend().order(*name, std::move(what));
    if (!answer) return failed(answer.error().message);
    return {static_cast<CommandResult>(answer->result), answer->text, nullptr};
}

CommandAnswer heartbeat(const CommandContext& context) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    const auto cluster = context.frontend().cluster();
    if (!cluster) return failed(cluster.error().message);
    const auto relationship = find_relationship(*cluster, *name);
    if (!relationship) return failed(relationship.error().message);
    const HaServerStatus& own = (*relationship)->own;
    return {CommandResult::Done,
            "HA peer status returned.",
            {{"state", name_of(own.state)},
             {"date-time", http_date(context.frontend().host_time())},
             {"scopes", own.scopes},
             {"unsent-update-count", 0}}};
}

CommandAnswer scopes(const CommandContext& context) {
    const Json& arguments = context.arguments;
    constexpr auto kWanted = "'scopes' must be a list of server names";
    if (!arguments.is_object() || !arguments.contains("scopes")) return failed(kWanted);
    std::vector<std::string> names;
    if (!arguments["scopes"].is_array()) return failed(kWanted);
    for (const Json& name : arguments["scopes"]) {
        if (!name.is_string()) return failed(kWanted);
        names.push_back(name.get<std::string>());
    }
    return order(context, [names](Relationship& relationship, MonotonicTime) {
        return relationship.take_scopes(names);
    });
}

CommandAnswer resume(const CommandContext& context) {
    return order(context,
                 [](Relationship& relationship, MonotonicTime) { return relationship.resume(); });
}

CommandAnswer reset(const CommandContext& context) {
    return order(context, [](Relationship& relationship, MonotonicTime now) {
        return relationship.reset(now);
    });
}

CommandAnswer nothing_to_synchronise(const CommandContext& context) {
    if (const auto name = server_name(context.arguments); !name)
        return failed(name.error().message);
    return {CommandResult::Done,
            "Nothing to synchronize: all servers share one lease database, and leases are never "
            "copied.",
            nullptr};
}

CommandAnswer start_maintenance(const CommandContext& context) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    // Kea's tools send a name only to select the relationship. If it is a partner's name, it also
    // selects the partner to maintain.
    const CommandAnswer answer =
        order(context, [name = *name](Relationship& relationship, MonotonicTime) {
            const bool is_us = relationship.config().own_name == name;
            return relationship.maintain(is_us ? "" : name);
        });
    if (answer.result != CommandResult::Done) return answer;
    const auto has_begun = [&](const ClusterStatus& cluster) {
        const auto relationship = find_relationship(cluster, *name);
        return !relationship || !awaits_maintenance(**relationship);
    };
    if (context.frontend().wait_until(has_begun)) return answer;
    return failed(
        "The partner has been asked to leave its clients to this server, and has not said yet that "
        "it does: see cluster-status before it is shut down.");
}

CommandAnswer end_maintenance(const CommandContext& context) {
    return order(context, [](Relationship& relationship, MonotonicTime) {
        return relationship.end_maintenance();
    });
}

CommandAnswer be_maintained(const CommandContext& context) {
    const Json cancels = context.arguments.is_object()
                             ? context.arguments.value("cancel", Json(false))
                             : Json(false);
    if (!cancels.is_boolean()) return failed("'cancel' must be a boolean");
    const bool cancel = cancels.get<bool>();
    return order(context, [cancel](Relationship& relationship, MonotonicTime) {
        return relationship.be_maintained(!cancel);
    });
}

CommandAnswer cluster_status(const CommandContext& context) {
    const auto cluster = context.frontend().cluster();
    if (!cluster) return failed(cluster.error().message);
    const FrontendStatus status = context.frontend().status();
    Json json = to_json(*cluster, health_of(status));
    if (status.failover.last) json["failover"] = to_json(*status.failover.last);
    for (const auto& [family, backlog] : status.dns) {
        json["dns"][numbered("dhcp", family)] = to_json(backlog);
    }
    const Configs configs = context.served;
    for (const ControlSocketConfig& socket : configs.process->control_sockets) {
        if (!socket.lacks_roles) continue;
        json["warnings"].push_back(
            "the library rbac limits nobody, so users without a 'role' may "
            "send all commands to " +
            socket.address.text() + " port " + std::to_string(socket.port) +
            ": give each a 'role'");
    }
    return {CommandResult::Done, "", std::move(json)};
}

constexpr CommandRow kHaCommands[] = {
    {"cluster-status",
     "shows the cluster's health, and each frontend's state, database, clock and load",
     cluster_status, CommandFamily::Any, Role::ReadOnly, RunsOn::CommandThread, takes(""),
     kForPartners},
    {"ha-heartbeat", "shows this server's state and whose clients it answers", heartbeat,
     CommandFamily::Any, Role::ReadOnly, RunsOn::CommandThread, takes("server-name"), kForPartners},
    {"ha-scopes", "answers the clients of these servers, and no others, until the state changes",
     scopes, CommandFamily::Main, Role::Operator, RunsOn::CommandThread,
     takes("scopes server-name"), kForPartners},
    {"ha-continue", "leaves a state in which state-machine pauses", resume, CommandFamily::Main,
     Role::Operator, RunsOn::CommandThread, takes("server-name"), kForPartners},
    {"ha-reset", "returns to the state waiting", reset, CommandFamily::Main, Role::Operator,
     RunsOn::CommandThread, takes("server-name"), kForPartners},
    {"ha-sync", "has no effect: all servers share one database", nothing_to_synchronise,
     CommandFamily::Any, Role::Operator, RunsOn::CommandThread, takes("server-name"), kForPartners},
    {"ha-sync-complete-notify", "has no effect: all servers share one database",
     nothing_to_synchronise, CommandFamily::Any, Role::Operator, RunsOn::CommandThread,
     takes("server-name"), kForPartners},
    {"ha-maintenance-start", "takes a partner's clients, so that it can be shut down",
     start_maintenance, CommandFamily::Main, Role::Operator, RunsOn::CommandThread,
     takes("server-name"), kForPartners},
    {"ha-maintenance-cancel", "gives the partner its clients back", end_maintenance,
     CommandFamily::Main, Role::Operator, RunsOn::CommandThread, takes("server-name"),
     kForPartners},
    {"ha-maintenance-notify", "leaves this server's clients to the others, or takes them back",
     be_maintained, CommandFamily::Main, Role::Operator, RunsOn::CommandThread,
     takes("cancel server-name"), kForPartners},
};

}  // namespace

std::span<const CommandRow> ha_command_rows() { return kHaCommands; }

}  // namespace leasehold
