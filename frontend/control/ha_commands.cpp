// High availability by command, as Kea has it: ha-heartbeat, ha-maintenance-start and their kin.
// Leases are never copied between frontends, so there is nothing to synchronise.
#include "control/command_table.h"
#include "control/ha_status.h"

namespace leasehold {
namespace {

/// Kea's "server-name": a peer of the relationship that is meant.
Result<std::string> server_name(const Json& arguments) {
    if (arguments.is_null()) return "";
    if (!arguments.is_object()) return fail("arguments must be a map");
    const auto name = arguments.find("server-name");
    if (name == arguments.end()) return "";
    if (!name->is_string()) return fail("'server-name' must be a string");
    return name->get<std::string>();
}

CommandAnswer order(const Json& arguments, ControlledFrontend& frontend,
                    std::function<HaAnswer(Relationship&, MonotonicTime)> what) {
    const auto name = server_name(arguments);
    if (!name) return failed(name.error().message);
    const auto answer = frontend.order(*name, std::move(what));
    if (!answer) return failed(answer.error().message);
    return {static_cast<CommandResult>(answer->result), answer->text, nullptr};
}

CommandAnswer heartbeat(const Json& arguments, ControlledFrontend& frontend) {
    const auto name = server_name(arguments);
    if (!name) return failed(name.error().message);
    const auto cluster = frontend.cluster();
    if (!cluster) return failed(cluster.error().message);
    const auto relationship = find_relationship(*cluster, *name);
    if (!relationship) return failed(relationship.error().message);
    const HaServerStatus& own = (*relationship)->own;
    return {CommandResult::Done,
            "HA peer status returned.",
            {{"state", name_of(own.state)},
             {"date-time", http_date(frontend.host_time())},
             {"scopes", own.scopes},
             {"unsent-update-count", 0}}};
}

CommandAnswer scopes(const Json& arguments, ControlledFrontend& frontend) {
    constexpr auto kWanted = "'scopes' must be a list of server names";
    if (!arguments.is_object() || !arguments.contains("scopes")) return failed(kWanted);
    std::vector<std::string> names;
    if (!arguments["scopes"].is_array()) return failed(kWanted);
    for (const Json& name : arguments["scopes"]) {
        if (!name.is_string()) return failed(kWanted);
        names.push_back(name.get<std::string>());
    }
    return order(arguments, frontend, [names](Relationship& relationship, MonotonicTime) {
        return relationship.take_scopes(names);
    });
}

CommandAnswer resume(const Json& arguments, ControlledFrontend& frontend) {
    return order(arguments, frontend,
                 [](Relationship& relationship, MonotonicTime) { return relationship.resume(); });
}

CommandAnswer reset(const Json& arguments, ControlledFrontend& frontend) {
    return order(arguments, frontend, [](Relationship& relationship, MonotonicTime now) {
        return relationship.reset(now);
    });
}

CommandAnswer nothing_to_synchronise(const Json& arguments, ControlledFrontend&) {
    if (const auto name = server_name(arguments); !name) return failed(name.error().message);
    return {CommandResult::Done,
            "Nothing to synchronize: all servers share one lease database, and leases are never "
            "copied.",
            nullptr};
}

CommandAnswer start_maintenance(const Json& arguments, ControlledFrontend& frontend) {
    const auto name = server_name(arguments);
    if (!name) return failed(name.error().message);
    // Kea's tools name a server only to say which relationship is meant; a partner's name says
    // both.
    const CommandAnswer answer =
        order(arguments, frontend, [name = *name](Relationship& relationship, MonotonicTime) {
            const bool is_us = relationship.config().own_name == name;
            return relationship.maintain(is_us ? "" : name);
        });
    if (answer.result != CommandResult::Done) return answer;
    const auto rests = [&](const ClusterStatus& cluster) {
        const auto relationship = find_relationship(cluster, *name);
        return !relationship || !is_being_maintained(**relationship);
    };
    if (frontend.comes_true(rests)) return answer;
    return failed(
        "The partner has been asked to leave its clients to this server, and has not said yet that "
        "it does: see cluster-status before it is shut down.");
}

CommandAnswer end_maintenance(const Json& arguments, ControlledFrontend& frontend) {
    return order(arguments, frontend, [](Relationship& relationship, MonotonicTime) {
        return relationship.end_maintenance();
    });
}

CommandAnswer be_maintained(const Json& arguments, ControlledFrontend& frontend) {
    const Json cancels =
        arguments.is_object() ? arguments.value("cancel", Json(false)) : Json(false);
    if (!cancels.is_boolean()) return failed("'cancel' must be a boolean");
    const bool cancel = cancels.get<bool>();
    return order(arguments, frontend, [cancel](Relationship& relationship, MonotonicTime) {
        return relationship.be_maintained(!cancel);
    });
}

CommandAnswer cluster_status(const Json&, ControlledFrontend& frontend) {
    const auto cluster = frontend.cluster();
    if (!cluster) return failed(cluster.error().message);
    Json told = to_json(*cluster, health_of(frontend.status()));
    const Configs configs = frontend.configs();
    for (const ControlSocketConfig& socket : configs.main()->control_sockets) {
        if (!socket.lacks_roles) continue;
        told["warnings"].push_back(
            "the library rbac limits nobody, so users without a 'role' may "
            "send all commands to " +
            socket.address.text() + " port " + std::to_string(socket.port) +
            ": give each a 'role'");
    }
    return {CommandResult::Done, "", std::move(told)};
}

/// A frontend that serves both families takes orders only for the relationships of DHCPv4.
template <CommandRow::Run run>
CommandAnswer for_main_family(const Json& arguments, ControlledFrontend& frontend,
                              const Asked& asked) {
    if (asked.configs.main_family() == frontend.configs().main_family()) {
        return run(arguments, frontend);
    }
    return failed(
        "this frontend serves both families, and the command would act on DHCPv4: to give orders "
        "for DHCPv6, serve it by a process of its own, kea-dhcp6");
}

constexpr CommandRow kHaCommands[] = {
    {"cluster-status",
     "shows how each frontend and the cluster do, and why: state, database, clock, load",
     cluster_status},
    {"ha-heartbeat", "shows this server's state and whose clients it answers", heartbeat},
    {"ha-scopes", "answers the clients of these servers, and no others, until the state changes",
     for_main_family<scopes>, Role::Operator},
    {"ha-continue", "leaves a state in which state-machine pauses", for_main_family<resume>,
     Role::Operator},
    {"ha-reset", "returns to the state waiting", for_main_family<reset>, Role::Operator},
    {"ha-sync", "has no effect: all servers share one database", nothing_to_synchronise,
     Role::Operator},
    {"ha-sync-complete-notify", "has no effect: all servers share one database",
     nothing_to_synchronise, Role::Operator},
    {"ha-maintenance-start", "takes a partner's clients, so that it can be shut down",
     for_main_family<start_maintenance>, Role::Operator},
    {"ha-maintenance-cancel", "gives the partner its clients back",
     for_main_family<end_maintenance>, Role::Operator},
    {"ha-maintenance-notify", "leaves this server's clients to the others, or takes them back",
     for_main_family<be_maintained>, Role::Operator},
};

}  // namespace

std::span<const CommandRow> ha_command_rows() { return kHaCommands; }

}  // namespace leasehold
