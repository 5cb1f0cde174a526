#pragma once
// The options that every kind of store takes.

#include <memory>
#include <optional>
#include <string>

#include "domain/lease.h"
#include "domain/settings/database_settings.h"

namespace leasehold {

class EventListener;     // store/events/event_store.h
class FailoverRepair;    // store/repair/failover_repair.h
class KnownSubscribers;  // store/events/known_subscribers.h
class Obstacles;         // store/obstacles/obstacles.h

struct StoreOptions {
    /// How long another client's row must have been expired before it may be taken.
    Duration skew_margin = kSkewMargin;
    /// Only for tests that must fail, since it breaks promise P1. The claim then takes an address
    /// even from another client's live lease, except for an infinite lease in SQL.
    bool unsafe_claim_for_tests = false;
    /// A call that still does not know whether its writes were committed fails after this time.
    Duration deadline = seconds(5);
    /// SQL only: record every write in lease_change under this frontend name. nullopt: no history.
    std::optional<std::string> recorded_as = std::nullopt;
    std::string frontend = {};  ///< the name in this store's events
    std::shared_ptr<EventListener> listener = nullptr;
    /// Shared by the stores of one process. nullptr: an SQL store writes no events to the outbox.
    std::shared_ptr<KnownSubscribers> subscribers = nullptr;
    /// Shared by the stores of one process. nullptr: an SQL store ignores failovers.
    std::shared_ptr<FailoverRepair> repair = nullptr;
    /// Shared by the stores of one process. nullptr: an SQL store reports no lock or full disk,
    /// and waits for each lock anew.
    std::shared_ptr<Obstacles> obstacles = nullptr;
    bool operator==(const StoreOptions&) const = default;
};

}  // namespace leasehold
