#pragma once
// The outbox: the tables `subscriber` and `lease_event`. Every commit and every reclaim adds its
// events for each subscriber that wants them, in the transaction of the leases.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "domain/events/lease_event.h"

namespace leasehold {

struct SubscriberId {
    Family family = Family::V4;
    std::string name;  ///< 1 to 255 bytes
    auto operator<=>(const SubscriberId&) const = default;
};

struct Subscription {
    SubscriberId id;
    LeaseEventKinds kinds = 0;
    bool wants_reply = false;
    /// A store stops writing for a subscriber that no frontend has named for this long.
    Duration kept_for = seconds(86'400);
    DatabaseTime named_at = {};  ///< set by the database
    std::uint64_t dropped = 0;   ///< events that were deleted undelivered; set by the database
};

struct StoredEvent {
    /// For one address, later events have higher ids. Across addresses an event with a lower id may
    /// commit later, so a reader must not keep a cursor.
    std::uint64_t id = 0;
    LeaseEvent event;
};

struct EventBacklog {
    DatabaseTime now;
    std::uint64_t events = 0;
    std::optional<DatabaseTime> oldest = std::nullopt;
};

class EventStore {
  public:
    virtual ~EventStore() = default;

    /// Adds or updates the subscriber, and sets its named_at. The stores of this process write its
    /// events from now on, and those of other frontends within kSubscribersRefresh.
    virtual Result<void> subscribe(const Subscription& subscription) = 0;
    /// Deletes the subscriber. Its events must be dropped separately.
    virtual Result<void> unsubscribe(const SubscriberId& id) = 0;
    virtual Result<std::vector<Subscription>> subscriptions() = 0;

    /// Up to `limit` events with ids above `after`, the lowest ids first.
    virtual Result<std::vector<StoredEvent>> read(const SubscriberId& id, std::size_t limit,
                                                  std::uint64_t after) = 0;
    /// Deletes exactly these events. `as_dropped` adds them to Subscription::dropped.
    virtual Result<void> erase(const SubscriberId& id, std::span<const std::uint64_t> event_ids,
                               bool as_dropped) = 0;
    /// Deletes and counts the oldest events: those before `before`, and those beyond the newest
    /// `keep`. One call deletes a bounded number, and returns it; 0 means that none is left.
    virtual Result<std::size_t> drop(const SubscriberId& id, DatabaseTime before,
                                     std::uint64_t keep) = 0;
    /// An SQL store counts a large backlog once, and then only its changes (backlog_counter.h).
    virtual Result<EventBacklog> backlog(const SubscriberId& id) = 0;
    /// Adds an event that belongs to no write of a lease. The database sets its time.
    virtual Result<void> add(const SubscriberId& id, const LeaseEvent& event) = 0;
};

/// A store that writes leases reads the subscribers again when its list is this old.
inline constexpr Duration kSubscribersRefresh = seconds(1);

/// Gets the events of this process's own stores from memory, after their commit. Every thread with
/// a store calls it, so it must be thread-safe and must not block.
class EventListener {
  public:
    virtual ~EventListener() = default;
    virtual bool listens(Family family) const = 0;
    /// The events of one transaction, in order.
    virtual void committed(std::span<const LeaseEvent> events) = 0;
};

}  // namespace leasehold
