#include "control/service/health.h"

#include <algorithm>

#include "base/text.h"
#include "config/document/section.h"
#include "control/service_switch.h"
#include "events/trouble.h"

namespace leasehold {
namespace {

constexpr std::string_view kLevels[] = {"OK", "Impaired", "Down", "Unreachable"};

/// A list of reasons without duplicates.
class Reasons {
  public:
    void add(std::string reason) {
        if (std::ranges::count(all_, reason) == 0) all_.push_back(std::move(reason));
    }
    std::string text() const {
        std::string text;
        for (const std::string& reason : all_) text += (text.empty() ? "" : "; ") + reason;
        return text;
    }

  private:
    std::vector<std::string> all_;
};

std::string_view why_disabled(std::uint32_t origin) {
    if (origin >= kOriginDatabase) return "it has no session with its database";
    if (origin >= kOriginRemote) return "a partner has disabled DHCP";
    return "DHCP is disabled (dhcp-disable)";
}

/// Empty unless the backlog needs attention.
std::string dns_trouble(Family family, const DnsBacklog& backlog) {
    constexpr Duration kAgeMax = seconds(60);
    const Duration age = age_of(backlog);
    if (backlog.records == 0 || (age <= kAgeMax && !backlog.keeper.empty())) return "";
    return numbered("DHCPv", family) + " has a backlog of " +
           counted(backlog.records, "DNS update") + ", the oldest from " +
           std::to_string(age.us / seconds(1).us) + " s ago" +
           (backlog.keeper.empty() ? ", and no frontend sends them" : "") +
           (backlog.error.empty() ? "" : ": " + backlog.error);
}

/// Empty if the frontend serves the newest revision that it knows.
std::string revision_trouble(const std::optional<ServedRevision>& revision) {
    if (!revision || revision->error.empty()) return "";
    return "it keeps revision " + std::to_string(revision->number) +
           (revision->refused == 0
                ? ""
                : ", because it cannot load revision " + std::to_string(revision->refused)) +
           ": " + revision->error;
}

/// A member that left was stopped on purpose. It counts as missing only if `peers` lists it.
bool is_expected(const Member& member, const ClusterStatus& cluster) {
    if (member.state != MemberState::Left) return true;
    return std::ranges::any_of(cluster.relationships, [&](const RelationshipStatus& each) {
        return std::ranges::any_of(each.partners, [&](const HaServerStatus& partner) {
            return partner.member && partner.member->member.name == member.name &&
                   each.config.peer(partner.name) != nullptr;
        });
    });
}

/// A standby takes over by itself, unless its configuration forbids that.
bool answers(const HaServerStatus& server, const RelationshipStatus& relationship) {
    if (!server.member || server.member->member.state != MemberState::Alive) return false;
    const HaPeer* peer = relationship.config.peer(server.name);
    const bool stands_by =
        server.state == HaState::HotStandby && (peer == nullptr || peer->auto_failover);
    return server.member->member.serving && (stands_by || !server.scopes.empty());
}

bool any_server_answers(const RelationshipStatus& relationship) {
    return answers(relationship.own, relationship) ||
           std::ranges::any_of(relationship.partners, [&](const HaServerStatus& partner) {
               return answers(partner, relationship);
           });
}

/// Whether this frontend has lost both its database and all other members, which may be healthy.
bool is_cut_off(const ClusterStatus& cluster) {
    bool has_others = false;
    for (const MemberStatus& each : cluster.members) {
        const Member& member = each.member;
        if (member.name == cluster.self ? member.report.database
                                        : member.state != MemberState::Dead) {
            return false;
        }
        has_others = has_others || member.name != cluster.self;
    }
    return has_others;
}

std::string failover_trouble(const std::optional<LastFailover>& failover) {
    if (failover && failover->is_repairing) {
        return "clients wait while the frontends repair a failover of the database";
    }
    if (!failover || !failover->needs_attention) return "";
    return "leases may be missing after a failover of the database: " +
           failover->may_be_missing.back() + ". " + kMissingLeasesAdvice;
}

}  // namespace

std::string_view name_of(HealthLevel level) { return kLevels[static_cast<std::size_t>(level)]; }

Duration age_of(const DnsBacklog& backlog) {
    return std::max(Duration{}, backlog.now - backlog.oldest.value_or(backlog.now));
}

Health health_of(const FrontendStatus& status) {
    Reasons why;
    for (const std::uint32_t origin : status.disabled_by)
        why.add(std::string(why_disabled(origin)));
    if (!status.disabled_by.empty()) return {HealthLevel::Down, why.text()};
    if (!status.answers) {
        return {HealthLevel::Down, status.trouble.empty()
                                       ? "it has not all of its database sessions"
                                       : status.trouble};
    }
    if (std::string trouble = revision_trouble(status.revision); !trouble.empty()) {
        why.add(std::move(trouble));
    }
    if (!status.config_database_error.empty()) {
        why.add("it cannot read the configuration database: " + status.config_database_error);
    }
    if (!status.trouble.empty()) why.add(status.trouble);
    if (std::string trouble = failover_trouble(status.failover.last); !trouble.empty()) {
        why.add(std::move(trouble));
    }
    for (const auto& [family, error] : status.hook_errors) {
        why.add(numbered("packet-hook of Dhcp", family) + " fails: " + error);
    }
    if (!status.outbox_trouble.empty()) why.add(status.outbox_trouble);
    for (const ScriptStatus& script : status.scripts) {
        if (!script.trouble.empty()) why.add(script.trouble);
    }
    for (const auto& [family, error] : status.dns_errors) {
        why.add(numbered("it cannot send the DNS updates of DHCPv", family) + ": " + error);
    }
    for (std::string& trouble : troubles_of(status.events)) why.add(std::move(trouble));
    for (const auto& [family, backlog] : status.dns) {
        if (std::string trouble = dns_trouble(family, backlog); !trouble.empty()) {
            why.add(std::move(trouble));
        }
    }
    const std::string all = why.text();
    return all.empty() ? Health{} : Health{HealthLevel::Impaired, all};
}

Health health_of(const Member& member) {
    if (member.state == MemberState::Left) return {HealthLevel::Down, "it has been stopped"};
    if (member.state == MemberState::Dead) {
        return {HealthLevel::Unreachable,
                "it does not answer: it, its host or the network is down"};
    }
    if (!member.serving) {
        return {HealthLevel::Down,
                member.report.database
                    ? "it does not answer its clients, and its status-get says why"
                    : "it has no session with its database"};
    }
    if (member.state == MemberState::Suspect) {
        return {HealthLevel::Impaired, "it has not answered lately"};
    }
    if (std::ranges::count(member.report.parts, HaState::InMaintenance, &MemberPart::state) > 0) {
        return {HealthLevel::Impaired, "it is in maintenance, and others answer its clients"};
    }
    return {};
}

Health health_of(const MemberStatus& status) {
    Health health = health_of(status.member);
    std::string trouble = revision_trouble(status.revision);
    if (health.level != HealthLevel::Ok || trouble.empty()) return health;
    return {HealthLevel::Impaired, std::move(trouble)};
}

Health health_of(const ClusterStatus& cluster, const Health& own) {
    Reasons why;
    for (const MemberStatus& each : cluster.members) {
        const bool is_self = each.member.name == cluster.self;
        const Health health = is_self ? own : health_of(each);
        if (each.configured_differently) {
            why.add(each.member.name + ": its configuration differs from that of " + cluster.self);
        }
        if (health.level == HealthLevel::Ok || !is_expected(each.member, cluster)) continue;
        why.add(each.member.name + ": " + health.why);
    }
    std::size_t silent = 0;
    for (const RelationshipStatus& each : cluster.relationships) {
        for (const HaServerStatus& partner : each.partners) {
            if (!partner.member) why.add(partner.name + ": it has not been heard of");
        }
        if (any_server_answers(each)) continue;
        ++silent;
        why.add("nobody answers clients" +
                (each.config.peers.empty()
                     ? ""
                     : " in the relationship of " + each.config.peers.front().name));
    }
    if (silent > 0 && silent == cluster.relationships.size()) {
        if (!is_cut_off(cluster)) return {HealthLevel::Down, why.text()};
        return {HealthLevel::Unreachable,
                "this frontend reaches neither its database nor any other frontend: ask another"};
    }
    const std::string all = why.text();
    return all.empty() ? Health{} : Health{HealthLevel::Impaired, all};
}

}  // namespace leasehold
