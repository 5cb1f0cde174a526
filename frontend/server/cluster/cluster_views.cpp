#include "server/cluster/cluster_views.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace leasehold {

ServerIdentifiers merge_identifiers(const ServerIdentifiers& table, const ServerIdentifiers& own) {
    ServerIdentifiers all{table.ours, own.duids, own.shared};
    all.ours.insert(all.ours.end(), own.ours.begin(), own.ours.end());
    std::ranges::sort(all.ours);
    all.ours.erase(std::unique(all.ours.begin(), all.ours.end()), all.ours.end());
    for (const Bytes& duid : table.duids) {
        if (std::ranges::find(all.duids, duid) == all.duids.end()) all.duids.push_back(duid);
    }
    return all;
}

ClusterViews::ClusterViews(const FamilyRelationships& configs, const std::string& self,
                           MonotonicTime now, ClusterHolders& holders)
    : self_(self), holders_(holders) {
    for (const auto& [family, relationships] : configs) {
        parts_.push_back({family, Relationships(relationships, self, now, family), {}});
    }
}

void ClusterViews::replace(const FamilyRelationships& configs, MonotonicTime now) {
    for (Part& part : parts_) {
        const auto found = configs.find(part.family);
        if (found != configs.end()) part.relationships.replace(found->second, now);
    }
    note_change();
}

void ClusterViews::set_tags(const std::map<Family, std::string>& tags) {
    for (Part& part : parts_) {
        const auto found = tags.find(part.family);
        part.relationships.set_tag(found == tags.end() ? "" : found->second);
    }
    note_change();
}

void ClusterViews::set_disabled(const std::function<bool(Family)>& is_disabled) {
    for (Part& part : parts_) part.relationships.set_disabled(is_disabled(part.family));
}

Relationships& ClusterViews::of(Family family) {
    return (parts_.back().family == family ? parts_.back() : parts_.front()).relationships;
}

ClusterStatus ClusterViews::status(Family family, const Membership& membership,
                                   const UnansweredCounts& unanswered,
                                   const MembershipOptions& timing, MonotonicTime now) {
    const Relationships& asked = of(family);
    ClusterStatus status = status_of(membership, asked, unanswered, timing, now);
    for (const Part& part : parts_) {
        if (&part.relationships == &asked) continue;
        for (const Relationship& each : part.relationships.all()) {
            status.other_relationships.push_back(status_of(each, status, unanswered, now));
        }
    }
    return status;
}

void ClusterViews::look(std::span<const Member> members, const UnansweredCounts& unanswered,
                        bool settled, MonotonicTime now) {
    for (Part& part : parts_) part.relationships.look(members, unanswered, settled, now);
}

std::vector<HaNews> ClusterViews::take_news() {
    std::vector<HaNews> all;
    for (Part& part : parts_) {
        // Report news that applies to both families only once.
        std::vector<HaNews> more = part.relationships.take_news();
        std::erase_if(more,
                      [&](const HaNews& one) { return std::ranges::find(all, one) != all.end(); });
        std::ranges::move(more, std::back_inserter(all));
    }
    return all;
}

std::vector<MemberPart> ClusterViews::parts() const {
    std::vector<MemberPart> all;
    for (const Part& part : parts_)
        std::ranges::copy(part.relationships.parts(), std::back_inserter(all));
    if (all.size() > kMemberPartsMax) all.resize(kMemberPartsMax);
    return all;
}

void ClusterViews::note_change() {
    for (Part& part : parts_) part.watch.note_change();
}

bool ClusterViews::is_due(std::span<const Member> members) {
    bool due = false;
    for (Part& part : parts_) due = part.watch.is_due(part.relationships, members) || due;
    return due;
}

void ClusterViews::publish(const ServerIdentifiers& identifiers, std::span<const Member> members) {
    for (const Part& part : parts_) {
        auto view = std::make_shared<ClusterView>(part.relationships.view(identifiers, members));
        view->relays_heard = part.relays_heard;
        view->helpers = helpers_of(self_, members);
        view->subnets_lacking = part.subnets_lacking;
        holders_.of(part.family).publish(std::move(view));
    }
}

void ClusterViews::cover(const std::shared_ptr<const RelaysByMember>& relays,
                         const SubnetLists& subnets) {
    for (Part& part : parts_) {
        auto lacking = subnets.lacking(part.family);
        if (relays == part.relays_heard && lacking == part.subnets_lacking) continue;
        part.relays_heard = relays;
        part.subnets_lacking = std::move(lacking);
        part.watch.note_change();
    }
}

}  // namespace leasehold
