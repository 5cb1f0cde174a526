#pragma once
// A subscriber to all lease events of both families. It ignores events that it has had before, and
// rebuilds the lease table from the others.

#include <memory>
#include <set>

#include "base/random.h"
#include "counts.h"
#include "database/sim_database.h"
#include "oracle.h"
#include "tests/store/events/lease_replica.h"

namespace leasehold::sim {

class SubscriberWorld final : public EventListener {
  public:
    /// Returns nullptr for the runs without a subscriber: every third, and those that restore
    /// backups, which make no events. `writes_late` is `--break outbox`: each event is then added a
    /// moment after its lease's commit, by a transaction of its own.
    static std::shared_ptr<SubscriberWorld> for_run(std::uint64_t seed, bool restores,
                                                    bool writes_late, Timeline& timeline,
                                                    Oracle& oracle, Counts& counts);
    SubscriberWorld(Random random, bool writes_late, Timeline& timeline, Oracle& oracle,
                    Counts& counts);

    static SubscriberId id_of(Family family) { return {family, "replica"}; }
    /// Separate from the world's, so that readers leave the rest of a seed's history as it is.
    Random split_random() { return random_.split(); }

    /// `database` must have this object as its listener.
    void subscribe(SimDatabase& database);
    void deliver(std::span<const StoredEvent> events);
    /// Delivers the events that still wait, and compares the result with the lease table.
    void compare_with_table();

    bool listens(Family /*family*/) const override { return writes_late_; }
    void committed(std::span<const LeaseEvent> events) override;

  private:
    Random random_;
    const bool writes_late_;
    Timeline& timeline_;
    Oracle& oracle_;
    Counts& counts_;
    SimDatabase* database_ = nullptr;
    std::set<std::uint64_t> delivered_;
    test::LeaseReplica replica_;
};

}  // namespace leasehold::sim
