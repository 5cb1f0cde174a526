#include "server/cluster/health_gossip.h"

#include <utility>

namespace leasehold {

void HealthGossip::set_own(MemberCondition own) {
    const std::lock_guard lock(mutex_);
    conditions_.set_own(std::move(own));
}

void HealthGossip::on_newer_epoch(std::function<void(const MemberEpoch&)> notice) {
    const std::lock_guard lock(mutex_);
    newer_epoch_ = std::move(notice);
}

std::string HealthGossip::split() const {
    const std::lock_guard lock(mutex_);
    return epochs_.split();
}

bool HealthGossip::has_member_without(TroublePart part) const {
    const std::scoped_lock lock(mutex_);
    return conditions_.has_member_without(part);
}

void HealthGossip::add_troubles(ClusterStatus& status) const {
    const std::lock_guard lock(mutex_);
    for (MemberStatus& each : status.members) {
        if (const auto* told = conditions_.of(each.member.name)) each.troubles = told->troubles;
        each.recent_answers = conditions_.recent_answers_of(each.member.name, status.self);
    }
}

void HealthGossip::receive(const GossipMessage& message, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    conditions_.receive(message, now);
}

std::vector<GossipToMember> HealthGossip::tick(std::span<const Member> members,
                                               const std::string& self, MonotonicTime now,
                                               double recent_answers) {
    const std::lock_guard lock(mutex_);
    conditions_.set_recent_answers(recent_answers);
    std::vector<GossipToMember> due = conditions_.tick(members, self, now);
    const std::string before = epochs_.split();
    const auto newer = epochs_.look(members, self, conditions_, now);
    if (newer && newer_epoch_) newer_epoch_(*newer);
    if (epochs_.split() == before) return due;
    if (epochs_.split().empty()) {
        log_.info(LogTopic::Cluster, "LEASEHOLD_CLUSTER_SPLIT_ENDED",
                  "no frontend reports an older database any more");
    } else {
        log_.error(LogTopic::Cluster, "LEASEHOLD_CLUSTER_SPLIT", epochs_.split());
    }
    return due;
}

}  // namespace leasehold
