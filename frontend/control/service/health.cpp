#include "control/service/health.h"

#include <algorithm>
#include <iterator>

#include "base/text.h"
#include "config/document/section.h"
#include "control/service_switch.h"
#include "events/trouble.h"

namespace leasehold {
namespace {

constexpr char kNoSession[] = "it has no session with its database";
constexpr char kNoAnswer[] = "it does not answer: it, its host or the network is down";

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

Trouble impairment(TroublePart part, std::string text, std::string detail = {}) {
    return {part, HealthLevel::Impaired, std::move(text), std::move(detail)};
}

/// A frontend is Down only if all its families are disabled.
void add_disabled(const DisabledBy& disabled_by, std::vector<Trouble>& troubles) {
    const bool all = std::ranges::none_of(
        disabled_by, [](const auto& of_family) { return of_family.second.empty(); });
    for (const auto& [family, origins] : disabled_by) {
        const std::string what = all ? "DHCP" : numbered("DHCPv", family);
        for (const std::uint32_t origin : origins) {
            const Trouble trouble{TroublePart::Service,
                                  all ? HealthLevel::Down : HealthLevel::Impaired,
                                  origin >= kOriginRemote ? "a partner has disabled " + what
                                                          : what + " is disabled (dhcp-disable)"};
            if (std::ranges::count(troubles, trouble) == 0) troubles.push_back(trouble);
        }
    }
}

/// DNS can only impair a frontend, because DHCP does not depend on it.
void add_dns_troubles(const FrontendStatus& status, std::vector<Trouble>& troubles) {
    constexpr Duration kAgeMax = seconds(60);
    for (const auto& [family, error] : status.dns_errors) {
        troubles.push_back(impairment(
            TroublePart::Dns, numbered("it cannot send the DNS updates of DHCPv", family), error));
    }
    for (const auto& [family, backlog] : status.dns) {
        const Duration age = age_of(backlog);
        if (backlog.records == 0 || (age <= kAgeMax && !backlog.keeper.empty())) continue;
        const std::string text = numbered("DHCPv", family) + " has a backlog of " +
                                 counted(backlog.records, "DNS update") + ", the oldest from " +
                                 std::to_string(age.us / seconds(1).us) + " s ago" +
                                 (backlog.keeper.empty() ? ", and no frontend sends them" : "");
        troubles.push_back(impairment(TroublePart::Dns, text, backlog.error));
    }
}

/// Adds nothing if the frontend serves the newest revision that it knows.
void add_revision_trouble(const std::optional<ServedRevision>& revision,
                          std::vector<Trouble>& troubles) {
    if (!revision || revision->error.empty()) return;
    std::string text = "it keeps revision " + std::to_string(revision->number);
    if (revision->refused != 0) {
        text += ", because it cannot load revision " + std::to_string(revision->refused);
    }
    troubles.push_back(impairment(TroublePart::Revision, text, revision->error));
}

std::vector<const RelationshipStatus*> relationships_in(const ClusterStatus& cluster) {
    std::vector<const RelationshipStatus*> all;
    all.reserve(cluster.relationships.size() + cluster.other_relationships.size());
    for (const RelationshipStatus& each : cluster.relationships) all.push_back(&each);
    for (const RelationshipStatus& each : cluster.other_relationships) all.push_back(&each);
    return all;
}

/// A member that left was stopped on purpose. It counts as missing only if `peers` lists it.
bool is_expected(const Member& member, const ClusterStatus& cluster) {
    if (member.state != MemberState::Left) return true;
    return std::ranges::any_of(relationships_in(cluster), [&](const RelationshipStatus* each) {
        return std::ranges::any_of(each->partners, [&](const HaServerStatus& partner) {
            return partner.member && partner.member->member.name == member.name &&
                   each->config.peer(partner.name) != nullptr;
        });
    });
}

/// A standby takes over by itself, unless its configuration forbids that.
bool answers(const HaServerStatus& server, const RelationshipStatus& relationship) {
    if (!server.member || server.member->member.state != MemberState::Alive) return false;
    if (server.state == HaState::Waiting && &server != &relationship.own) return false;
    if (relationship.is_disabled && &server == &relationship.own) return false;
    const HaPeer* peer = relationship.config.peer(server.name);
    const bool stands_by =
        server.state == HaState::HotStandby && (peer == nullptr || peer->auto_failover);
    return server.member->member.gives_leases() && (stands_by || !server.scopes.empty());
}

/// Whether a frontend that gossip does not reach from here serves the relationship's clients.
bool is_served_out_of_reach(const RelationshipStatus& relationship, const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [&](const MemberStatus& each) {
        if (!each.serves_out_of_reach) return false;
        return relationship.config.peers.empty() ||
               std::ranges::any_of(relationship.partners, [&](const HaServerStatus& partner) {
                   const std::string& name =
                       partner.member ? partner.member->member.name : partner.name;
                   const HaPeer* peer = relationship.config.peer(partner.name);
                   const bool stays_idle =
                       partner.role == HaRole::Backup ||
                       (partner.role == HaRole::Standby && peer != nullptr && !peer->auto_failover);
                   return name == each.member.name && !stays_idle;
               });
    });
}

bool any_server_answers(const RelationshipStatus& relationship, const ClusterStatus& cluster) {
    return answers(relationship.own, relationship) ||
           is_served_out_of_reach(relationship, cluster) ||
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
    return incomplete_text(failover->may_be_missing.back(), "a failover of the database");
}

/// Call it last. If the frontend is Down, a refused server is a part of the reason.
void add_failover_troubles(const FailoverStatus& failover, std::vector<Trouble>& troubles) {
    const HealthLevel level = std::max(health_of(troubles).level, HealthLevel::Impaired);
    if (!failover.refusal.empty())
        troubles.push_back({TroublePart::Failover, level, failover.refusal});
    if (std::string text = failover_trouble(failover.last); !text.empty()) {
        troubles.push_back(impairment(TroublePart::Failover, std::move(text)));
    }
    if (failover.doubt) {
        troubles.push_back(impairment(TroublePart::Restore, doubt_text(*failover.doubt)));
    }
    if (!failover.backups.error.empty()) {
        troubles.push_back(impairment(TroublePart::Backup, "the last scheduled backup has failed",
                                      failover.backups.error));
    }
    if (failover.unprotected.empty()) return;
    // The reason may quote the database.
    troubles.push_back(impairment(TroublePart::Failover,
                                  "it would be unable to repair a failover of the database",
                                  failover.unprotected));
}

/// The troubles of another member that is neither dead nor stopped.
std::vector<Trouble> troubles_of_living(const MemberStatus& status) {
    const Member& member = status.member;
    std::vector<Trouble> troubles = status.troubles;
    // Member::serving travels faster than the troubles, so it decides whether the member is Down.
    const auto is_down = [](const Trouble& one) { return one.level == HealthLevel::Down; };
    const auto is_deaf = [](const Trouble& one) { return one.part == TroublePart::Sockets; };
    if (member.serving) {
        std::erase_if(troubles, is_down);
    } else if (std::ranges::none_of(troubles, is_down) &&
               !(member.report.database && std::ranges::any_of(troubles, is_deaf))) {
        troubles.push_back(
            member.report.database
                ? Trouble{TroublePart::Service, HealthLevel::Down,
                          "it does not answer its clients, and its status-get says why"}
                : no_session());
    }
    if (member.state == MemberState::Suspect) {
        troubles.push_back(impairment(TroublePart::Service, "it has not answered lately"));
    }
    // The database has the refusal with its detail, also from earlier releases.
    if (status.revision && !status.revision->error.empty()) {
        std::erase_if(troubles,
                      [](const Trouble& one) { return one.part == TroublePart::Revision; });
        add_revision_trouble(status.revision, troubles);
    }
    return troubles;
}

/// Adds what is wrong with each member, under its name. The dead come last, and many of them in one
/// reason, because the running frontends know the cause of an outage.
void add_members(const ClusterStatus& cluster, std::span<const Trouble> own, Reasons& why) {
    constexpr std::size_t kDeadListedMax = 2;
    std::vector<std::string> dead;
    for (const MemberStatus& each : cluster.members) {
        const std::string& name = each.member.name;
        if (each.configured_differently) {
            why.add(name + ": its configuration differs from that of " + cluster.self);
        }
        if (!is_expected(each.member, cluster)) continue;
        if (each.member.state == MemberState::Dead && !each.serves_out_of_reach) {
            dead.push_back(name);
            continue;
        }
        const std::vector<Trouble> troubles = troubles_of(each, cluster, own);
        const HealthLevel level = health_of(troubles).level;
        for (const Trouble& trouble : troubles) {
            // All members report a split in the same words.
            if (trouble.part == TroublePart::Split) {
                why.add(trouble.text);
            } else if (trouble.level == level) {
                why.add(name + ": " + trouble.full_text());
            }
        }
    }
    if (dead.size() > kDeadListedMax) {
        return why.add(some_names(dead) +
                       ": they do not answer: they, their hosts or the network are down");
    }
    for (const std::string& name : dead) why.add(name + ": " + kNoAnswer);
}

}  // namespace

Duration age_of(const DnsBacklog& backlog) {
    return std::max(Duration{}, backlog.now - backlog.oldest.value_or(backlog.now));
}

Trouble no_session(std::string cause) {
    return {TroublePart::Database, HealthLevel::Down, kNoSession, std::move(cause)};
}

std::vector<Trouble> troubles_of(const FrontendStatus& status) {
    std::vector<Trouble> troubles;
    add_disabled(status.disabled_by, troubles);
    if (!status.has_database && !std::ranges::contains(status.troubles, kNoSession, &Trouble::text))
        troubles.push_back(no_session());
    add_revision_trouble(status.revision, troubles);
    if (!status.config_database_error.empty()) {
        troubles.push_back(impairment(TroublePart::ConfigDatabase,
                                      "it cannot read the configuration database",
                                      status.config_database_error));
    }
    std::ranges::copy(status.troubles, std::back_inserter(troubles));
    std::ranges::copy(troubles_of(status.events), std::back_inserter(troubles));
    add_dns_troubles(status, troubles);
    add_failover_troubles(status.failover, troubles);
    return troubles;
}

std::vector<Trouble> troubles_of(const MemberStatus& status, const ClusterStatus& cluster,
                                 std::span<const Trouble> own) {
    const Member& member = status.member;
    if (member.state == MemberState::Left) {
        return {{TroublePart::Service, HealthLevel::Down, "it has been stopped"}};
    }
    if (member.state == MemberState::Dead) {
        return {
            {TroublePart::Service, HealthLevel::Unreachable,
             status.serves_out_of_reach
                 ? "it does not answer this frontend, but its row in the database shows that it "
                   "serves clients: check the network between the two"
                 : kNoAnswer}};
    }
    std::vector<Trouble> troubles = member.name == cluster.self
                                        ? std::vector<Trouble>(own.begin(), own.end())
                                        : troubles_of_living(status);
    if (is_in_maintenance(member)) {
        troubles.push_back(impairment(TroublePart::Service,
                                      "it is in maintenance, and others answer its clients"));
    }
    return troubles;
}

Health health_of(std::span<const Trouble> troubles) {
    HealthLevel level = HealthLevel::Ok;
    for (const Trouble& each : troubles) level = std::max(level, each.level);
    Reasons why;
    for (const Trouble& each : troubles) {
        if (each.level == level) why.add(each.full_text());
    }
    return {level, why.text()};
}

Health health_of(const FrontendStatus& status) { return health_of(troubles_of(status)); }

Health health_of(const ClusterStatus& cluster, std::span<const Trouble> own) {
    Reasons why;
    add_members(cluster, own, why);
    const std::vector<const RelationshipStatus*> all = relationships_in(cluster);
    std::vector<const RelationshipStatus*> silent;
    for (const RelationshipStatus* each : all) {
        for (const HaServerStatus& partner : each->partners) {
            if (!partner.member) why.add(partner.name + ": it has not been heard of");
        }
        if (!any_server_answers(*each, cluster)) silent.push_back(each);
    }
    const bool is_down = !silent.empty() && silent.size() == all.size();
    for (const RelationshipStatus* each : silent) {
        const bool names_family = !is_down && !cluster.other_relationships.empty();
        const std::vector<HaPeer>& peers = each->config.peers;
        why.add("nobody answers " + (names_family ? numbered("DHCPv", each->family) + " " : "") +
                "clients" + (peers.empty() ? "" : " in the relationship of " + peers.front().name));
    }
    if (is_down) {
        if (!is_cut_off(cluster)) return {HealthLevel::Down, why.text()};
        return {HealthLevel::Unreachable,
                "this frontend reaches neither its database nor any other frontend: ask another"};
    }
    const std::string text = why.text();
    return text.empty() ? Health{} : Health{HealthLevel::Impaired, text};
}

}  // namespace leasehold
