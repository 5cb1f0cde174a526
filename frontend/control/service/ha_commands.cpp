// Kea's ha- commands, and cluster-status. Frontends never copy leases to each other, so there is
// nothing to synchronise. Each family has its own relationships. An order acts on the family that
// "service" names, or else on both.
#include <algorithm>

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

using HaOrder = std::function<HaAnswer(Relationship&, MonotonicTime)>;

/// The family that "service" names, or else the main one.
Family asked_family(const CommandContext& context) { return context.asked.configs.main_family(); }

bool asks_both(const CommandContext& context) {
    return context.asked.configs.families().size() > 1;
}

/// A dry run gives the order to a copy of the relationship.
CommandAnswer order_family(const CommandContext& context, Family family, const std::string& name,
                           const HaOrder& what) {
    const HaOrder rehearsal = [what](const Relationship& relationship, MonotonicTime now) {
        Relationship copy = relationship;
        HaAnswer answer = what(copy, now);
        if (answer.result == 0) answer.text = dry_run_answer("answer \"" + answer.text + "\"").text;
        return answer;
    };
    const auto answer =
        context.frontend().order(family, name, context.is_dry_run() ? rehearsal : what);
    if (!answer) return failed(answer.error().message);
    return {static_cast<CommandResult>(answer->result), answer->text, nullptr};
}

/// The same frontend among the partners of another relationship, where it may have another name.
const HaServerStatus* same_partner(const HaServerStatus& server, const RelationshipStatus& other) {
    const auto found = std::ranges::find_if(other.partners, [&](const HaServerStatus& each) {
        if (!each.member || !server.member) return each.name == server.name;
        return each.member->member.name == server.member->member.name;
    });
    return found == other.partners.end() ? nullptr : &*found;
}

/// A server-name that selects the relationship. A partner's name may not, as `peers` can lack it.
std::string selector_of(const RelationshipStatus& relationship) {
    return relationship.config.peers.empty() ? "" : relationship.config.peers.front().name;
}

/// The other family's relationships that correspond to the one of `name`, each as a server-name:
/// its only one, or those that have a partner in common with it.
std::vector<std::string> counterparts(const ClusterStatus& cluster, const std::string& name) {
    const auto relationship = find_relationship(cluster, name);
    if (!relationship) return {};
    std::vector<std::string> names;
    for (const RelationshipStatus& other : cluster.other_relationships) {
        const auto is_shared = [&](const HaServerStatus& one) {
            return same_partner(one, other) != nullptr;
        };
        if (cluster.other_relationships.size() == 1 ||
            std::ranges::any_of((*relationship)->partners, is_shared)) {
            names.push_back(selector_of(other));
        }
    }
    return names;
}

/// Which family must obey an order for both. A cancellation is done if it ends anything.
enum class Needs : std::uint8_t { FirstFamily, AnyFamily };

CommandAnswer order(const CommandContext& context, const HaOrder& what,
                    Needs needs = Needs::FirstFamily) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    ClusterTopic& frontend = context.frontend();
    CommandAnswer answer = order_family(context, asked_family(context), *name, what);
    const bool goes_on = needs == Needs::AnyFamily || answer.result == CommandResult::Done;
    if (!asks_both(context) || !goes_on) return answer;
    const auto cluster = frontend.cluster();
    if (!cluster) return failed(cluster.error().message);
    for (const std::string& counterpart : counterparts(*cluster, *name)) {
        const CommandAnswer of_v6 = order_family(context, Family::V6, counterpart, what);
        if (of_v6.result != CommandResult::Done) {
            if (needs == Needs::FirstFamily) answer.text += " DHCPv6 is unchanged: " + of_v6.text;
        } else if (answer.result != CommandResult::Done) {
            answer = of_v6;
        }
    }
    return answer;
}

CommandAnswer heartbeat(const CommandContext& context) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    const auto cluster = context.frontend().cluster_of(asked_family(context));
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
    const Family asked = asked_family(context);
    return order(context, [names, asked](Relationship& relationship, MonotonicTime) {
        // An empty list must not silence a family that has no high-availability.
        if (relationship.family() != asked && relationship.config().peers.empty()) {
            return HaAnswer{1, "it has no high-availability"};
        }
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
    if (context.is_dry_run()) return dry_run_answer("do nothing, because leases are never copied");
    return {CommandResult::Done,
            "Nothing to synchronize: all servers share one lease database, and leases are never "
            "copied.",
            nullptr};
}

/// Takes a partner's clients of one family, and waits until the partner has let go of them. `name`
/// selects the relationship.
CommandAnswer maintain(const CommandContext& context, Family family, const std::string& name,
                       const std::string& partner) {
    const CommandAnswer answer =
        order_family(context, family, name, [partner](Relationship& relationship, MonotonicTime) {
            const bool is_us = relationship.config().own_name == partner;
            return relationship.maintain(is_us ? "" : partner);
        });
    if (answer.result != CommandResult::Done || context.is_dry_run()) return answer;
    const auto has_begun = [&](const ClusterStatus& cluster) {
        const auto relationship = find_relationship(cluster, name);
        return !relationship || !awaits_maintenance(**relationship);
    };
    if (context.frontend().wait_until(family, has_begun)) return answer;
    return failed(
        "The partner has been asked to leave its clients to this server, and has not said yet that "
        "it does: see cluster-status before it is shut down.");
}

/// The partner that ha-maintenance-start with this name means, or nullptr.
const HaServerStatus* maintained_partner(const ClusterStatus& cluster, const std::string& name) {
    const auto relationship = find_relationship(cluster, name);
    if (!relationship) return nullptr;
    const bool names_partner = !name.empty() && name != (*relationship)->config.own_name;
    const HaServerStatus* unheard = nullptr;
    for (const HaServerStatus& each : (*relationship)->partners) {
        if (names_partner) {
            if (each.name == name || (each.member && each.member->member.name == name))
                return &each;
        } else if (each.role != HaRole::Backup) {
            if (each.member) return &each;
            unheard = &each;
        }
    }
    return unheard;
}

CommandAnswer start_maintenance(const CommandContext& context) {
    const auto name = server_name(context.arguments);
    if (!name) return failed(name.error().message);
    ClusterTopic& frontend = context.frontend();
    const Family family = asked_family(context);
    // Kea's tools send a name only to select the relationship. If it is a partner's name, it also
    // selects the partner to maintain.
    CommandAnswer answer = maintain(context, family, *name, *name);
    if (answer.result != CommandResult::Done) return answer;
    const auto cluster = frontend.cluster_of(family);
    if (!cluster) return failed(cluster.error().message);
    const HaServerStatus* partner = maintained_partner(*cluster, *name);
    if (partner == nullptr) return answer;
    for (const RelationshipStatus& other : cluster->other_relationships) {
        const HaServerStatus* same = same_partner(*partner, other);
        if (same == nullptr || same->role == HaRole::Backup) continue;
        if (asks_both(context)) {
            const CommandAnswer of_v6 =
                maintain(context, other.family, selector_of(other), same->name);
            if (of_v6.result == CommandResult::Done) continue;
            if (context.is_dry_run()) return failed("DHCPv6: " + of_v6.text);
            return failed("DHCPv4 has been handed over, but DHCPv6 has not: " + of_v6.text);
        }
        if (context.is_dry_run()) continue;
        if (same->interrupted || same->state == HaState::InMaintenance) continue;
        answer.text = "Server has taken the partner's " + numbered("DHCPv", family) +
                      " clients. The partner still serves " + numbered("DHCPv", other.family) +
                      ": send this command to the service " + numbered("dhcp", other.family) +
                      " too before you stop it.";
    }
    return answer;
}

CommandAnswer end_maintenance(const CommandContext& context) {
    return order(
        context,
        [](Relationship& relationship, MonotonicTime) { return relationship.end_maintenance(); },
        Needs::AnyFamily);
}

CommandAnswer be_maintained(const CommandContext& context) {
    const Json cancels = context.arguments.is_object()
                             ? context.arguments.value("cancel", Json(false))
                             : Json(false);
    if (!cancels.is_boolean()) return failed("'cancel' must be a boolean");
    const bool cancel = cancels.get<bool>();
    return order(
        context,
        [cancel](Relationship& relationship, MonotonicTime) {
            return relationship.be_maintained(!cancel);
        },
        cancel ? Needs::AnyFamily : Needs::FirstFamily);
}

void add_radius_status(const FrontendStatus& status, const Configs& configs, Json& json) {
    for (const auto& [family, error] : status.radius_errors) {
        Json& access = json["radius"][numbered("dhcp", family)]["access"] = Json::object();
        if (!error.empty()) access["error"] = error;
    }
    for (const SubscriberStatus& one : status.events.subscribers) {
        const auto& config = configs.of(one.family);
        if (!one.is_own || one.name != "radius" || !config || !config->radius) continue;
        json["radius"][numbered("dhcp", one.family)]["accounting"] = {
            {"backlog", one.backlog}, {"backlog-age", one.age.us / seconds(1).us}};
    }
}

CommandAnswer cluster_status(const CommandContext& context) {
    const auto cluster = context.frontend().cluster_of(asked_family(context));
    if (!cluster) return failed(cluster.error().message);
    const FrontendStatus status = context.frontend().status();
    Json json = to_json(*cluster, troubles_of(status));
    if (status.failover.last) json["failover"] = to_json(*status.failover.last);
    if (status.failover.doubt) json["restore"] = to_json(*status.failover.doubt);
    for (const auto& [family, backlog] : status.dns) {
        json["dns"][numbered("dhcp", family)] = to_json(backlog);
    }
    for (const SharedAddressStatus& one : status.shared_addresses) {
        json["shared-addresses"].push_back({{"address", one.address.text()}});
        if (!one.holder.empty()) json["shared-addresses"].back()["holder"] = one.holder;
    }
    for (const GssKeyStatus& key : status.gss_keys) {
        json["gss-tsig"].push_back({{"id", key.id},
                                    {"server", key.server},
                                    {"client-principal", key.principal},
                                    {"valid-for", key.valid_for.us / seconds(1).us}});
        if (!key.error.empty()) json["gss-tsig"].back()["error"] = key.error;
    }
    const Configs configs = context.served;
    add_radius_status(status, configs, json);
    return {CommandResult::Done, "", std::move(json)};
}

constexpr CommandRow kHaCommands[] = {
    {"cluster-status",
     "shows the cluster's health, and each frontend's state, database, clock and load",
     cluster_status, CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes(""),
     kForPartners},
    {"ha-heartbeat", "shows this server's state and whose clients it answers", heartbeat,
     CommandFamily::ByService, Role::ReadOnly, RunsOn::CommandThread, takes("server-name"),
     kForPartners},
    {"ha-scopes", "answers the clients of these servers, and no others, until the state changes",
     scopes, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run scopes server-name"), kForPartners},
    {"ha-continue", "leaves a state in which state-machine pauses", resume,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run server-name", "scopes"), kForPartners},
    {"ha-reset", "returns to the state waiting", reset, CommandFamily::ByService, Role::Operator,
     RunsOn::CommandThread, takes("dry-run server-name"), kForPartners},
    {"ha-sync", "has no effect: all servers share one database", nothing_to_synchronise,
     CommandFamily::Any, Role::Operator, RunsOn::CommandThread,
     takes("dry-run server-name", "max-period"), kForPartners},
    {"ha-sync-complete-notify", "has no effect: all servers share one database",
     nothing_to_synchronise, CommandFamily::Any, Role::Operator, RunsOn::CommandThread,
     takes("dry-run server-name", "max-period origin origin-id"), kForPartners},
    {"ha-maintenance-start", "takes a partner's clients, so that it can be shut down",
     start_maintenance, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("dry-run server-name"), kForPartners},
    {"ha-maintenance-cancel", "gives the partner its clients back", end_maintenance,
     CommandFamily::ByService, Role::Operator, RunsOn::CommandThread, takes("dry-run server-name"),
     kForPartners},
    {"ha-maintenance-notify", "leaves this server's clients to the others, or takes them back",
     be_maintained, CommandFamily::ByService, Role::Operator, RunsOn::CommandThread,
     takes("cancel dry-run server-name", "state"), kForPartners},
};

}  // namespace

std::span<const CommandRow> ha_command_rows() { return kHaCommands; }

}  // namespace leasehold
