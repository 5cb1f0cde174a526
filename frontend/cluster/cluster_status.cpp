#include "cluster/cluster_status.h"

#include <algorithm>

#include "cluster/election.h"
#include "cluster/member_table.h"

namespace leasehold {

namespace {

/// Who is Alive has answered somebody in the last period, if not us.
Duration age_of(const Member& member, const Membership& membership, const MembershipOptions& timing,
                MonotonicTime now) {
    if (member.name == membership.self().name) return {};
    const Duration heard = now - membership.heard_at(member.name).value_or(now);
    return member.state == MemberState::Alive ? std::min(heard, timing.period) : heard;
}

HaServerStatus server_of(const Relationship& relationship, const MemberStatus& status,
                         const UnansweredCounts& unanswered) {
    const Member& member = status.member;
    HaServerStatus server;
    server.name = relationship.name_of(member);
    server.role = relationship.role_of(member);
    server.member = status;
    if (const MemberPart* part = member.report.part(relationship.id())) server.state = part->state;
    server.scopes = relationship.scopes_of(member.name);
    server.interrupted = is_gone(member);
    if (const auto found = unanswered.find(member.name); found != unanswered.end()) {
        server.unanswered = found->second;
    }
    const std::size_t max = relationship.config().max_unacked_clients;
    // Kea's number: more than max of them must wait.
    if (server.interrupted && max > 0 && server.unanswered.waiting <= max) {
        server.unacked_left = max - server.unanswered.waiting + 1;
    }
    return server;
}

}  // namespace

RelationshipStatus status_of(const Relationship& relationship, const ClusterStatus& cluster,
                             const UnansweredCounts& unanswered, MonotonicTime now) {
    RelationshipStatus status{relationship.config(),
                              {},
                              {},
                              now - relationship.since(),
                              relationship.reason(),
                              relationship.paused(),
                              relationship.family(),
                              relationship.is_disabled()};
    std::vector<HaServerStatus> servers;
    for (const MemberStatus& each : cluster.members) {
        HaServerStatus server = server_of(relationship, each, unanswered);
        if (each.member.name == cluster.self) {
            server.state = relationship.state();
            status.own = std::move(server);
        } else if (each.member.report.part(relationship.id()) != nullptr) {
            servers.push_back(std::move(server));
        }
    }
    for (const HaPeer& peer : relationship.config().peers) {
        if (peer.name == status.own.name) continue;
        const auto found = std::ranges::find(servers, peer.name, &HaServerStatus::name);
        if (found == servers.end()) {
            HaServerStatus unheard;
            unheard.name = peer.name;
            unheard.role = peer.role;
            unheard.interrupted = true;
            unheard.silence = relationship.silence_of(peer.name, now);
            status.partners.push_back(std::move(unheard));
        } else {
            status.partners.push_back(std::move(*found));
            servers.erase(found);
        }
    }
    std::ranges::move(servers, std::back_inserter(status.partners));
    return status;
}

ClusterStatus status_of(const Membership& membership, const Relationships& relationships,
                        const UnansweredCounts& unanswered, const MembershipOptions& timing,
                        MonotonicTime now) {
    ClusterStatus status{membership.self().name, {}, {}};
    for (const Member& member : membership.members()) {
        status.members.push_back({member, age_of(member, membership, timing, now)});
    }
    for (const Relationship& each : relationships.all()) {
        status.relationships.push_back(status_of(each, status, unanswered, now));
    }
    return status;
}

void add_shares(ClusterStatus& status, const ClusterView& view) {
    const std::span<const Election> elections =
        view.relationships.empty() ? std::span(&view.election, 1) : std::span(view.relationships);
    std::map<std::string, double> buckets;
    for (const Election& election : elections) {
        for (std::size_t bucket = 0; bucket < kBuckets; ++bucket) {
            ++buckets[election.alone() ? status.self
                                       : election.owner(static_cast<std::uint8_t>(bucket))];
        }
    }
    const auto tags_of = [](const Member& member) {
        return member.report.revision.value_or(MemberRevision{}).tags;
    };
    std::uint32_t own_tags = 0;
    for (const MemberStatus& each : status.members) {
        if (each.member.name == status.self) own_tags = tags_of(each.member);
    }
    const auto answers_of = [](const MemberStatus& each) {
        return each.member.gives_leases() && !is_gone(each.member) ? each.recent_answers : 0.0;
    };
    double answers = 0;
    bool do_all_tell = true;
    for (MemberStatus& each : status.members) {
        if (view.relationships.empty() && tags_of(each.member) != own_tags) continue;
        const double owned = each.member.serving ? buckets[each.member.name] : 0;
        each.share = owned / static_cast<double>(kBuckets * elections.size());
        answers += answers_of(each).value_or(0);
        do_all_tell = do_all_tell && answers_of(each).has_value();
    }
    if (!do_all_tell || answers <= 0) return;
    for (MemberStatus& each : status.members) {
        if (each.share) each.share = answers_of(each).value_or(0) / answers;
    }
}

}  // namespace leasehold
