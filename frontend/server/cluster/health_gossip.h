#pragma once
// Connects this frontend's health with gossip: the main thread gives it the troubles and the epoch,
// and the gossip thread exchanges them with the other members. Thread-safe.

#include <functional>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "cluster/cluster_status.h"
#include "cluster/health/conditions.h"
#include "cluster/health/epoch_watch.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class HealthGossip {
  public:
    explicit HealthGossip(const Log& log) : log_(log) {}

    /// What the other members are told from now on.
    void set_own(MemberCondition own);
    /// From now on the gossip thread calls `notice` when a living member has a newer epoch than
    /// this frontend, and again every 5 s while that lasts. It must not block, or call this object.
    void on_newer_epoch(std::function<void(const MemberEpoch& newer)> notice);
    /// EpochWatch::split().
    std::string split() const;
    /// See Conditions::has_member_without().
    bool has_member_without(TroublePart part) const;
    /// Fills in MemberStatus::troubles of the other members, and the recent answers of all.
    void add_troubles(ClusterStatus& status) const;

    // For the gossip thread; see Conditions.
    void receive(const GossipMessage& message, MonotonicTime now);
    std::vector<GossipToMember> tick(std::span<const Member> members, const std::string& self,
                                     MonotonicTime now, double recent_answers = 0);

  private:
    const Log& log_;
    mutable std::mutex mutex_;
    Conditions conditions_;
    EpochWatch epochs_;
    std::function<void(const MemberEpoch&)> newer_epoch_;
};

}  // namespace leasehold
