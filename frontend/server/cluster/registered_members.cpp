#include "server/cluster/registered_members.h"

#include <algorithm>

namespace leasehold {
namespace {

/// A running frontend's row is younger than this, even in a copy that is one heartbeat old.
constexpr Duration kRunningRowAge = seconds(10);
/// Gossip gets this long to find a frontend that writes its row.
constexpr Duration kGossipFirst = seconds(60);
/// A row that is this much younger than the last gossip was written after it.
constexpr Duration kWrittenLater = seconds(2);

}  // namespace

void add_registered_members(ClusterStatus& cluster, const Registered& table, Duration age) {
    const auto own = std::ranges::find(table.rows, cluster.self, &FrontendRow::name);
    if (own == table.rows.end()) return;
    for (const FrontendRow& row : table.rows) {
        if (row.name == cluster.self) continue;
        const Duration row_age = table.now - row.seen_at + age;
        auto place = std::ranges::lower_bound(cluster.members, row.name, {},
                                              [](const auto& one) { return one.member.name; });
        if (place == cluster.members.end() || place->member.name != row.name) {
            const bool is_stale = table.now - row.seen_at >= kRunningRowAge;
            const Duration sought = table.now - std::max(row.started_at, own->started_at);
            if (row.state == FrontendState::Left || (!is_stale && sought < kGossipFirst)) continue;
            Member member{row.name, {row.gossip_address, row.gossip_port}, 0, MemberState::Dead};
            member.report.version = row.version;
            const Duration silence = is_stale ? row_age : std::max(row_age, kGossipFirst);
            place = cluster.members.insert(place, {member, silence});
        }
        if (place->member.state != MemberState::Dead) continue;
        if (row.state == FrontendState::Left) place->member.state = MemberState::Left;
        place->serves_out_of_reach = gives_leases(row.state) && row_age < kRunningRowAge &&
                                     row_age + kWrittenLater < place->age;
    }
}

}  // namespace leasehold
