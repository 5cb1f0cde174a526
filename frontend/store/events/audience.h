#pragma once
// The receivers of one store call's events: the subscribers, and the listener of this process. It
// tells which writes need events, and turns events into rows of the outbox.

#include <span>
#include <vector>

#include "store/events/event_store.h"
#include "store/events/known_subscribers.h"
#include "store/lease_store.h"
#include "store/store_options.h"

namespace leasehold {

/// The most events that one EventStore::drop() deletes.
inline constexpr std::size_t kDropMax = 2048;

/// The column subscriber_key: a hash of family and name.
std::int64_t subscriber_key(const SubscriberId& id);
/// Fails if the table cannot hold the name.
Result<void> check_subscriber_id(const SubscriberId& id);
/// False once no frontend has named the subscriber for its kept_for.
bool is_still_named(const Subscription& subscription, DatabaseTime now);

struct EventRow {
    std::int64_t subscriber_key = 0;
    DatabaseTime at;
    Bytes body;
};

class Audience {
  public:
    /// The options outlive this object.
    Audience(const StoreOptions& options, SubscriberList subscribers);

    bool wants(Family family, LeaseEventKinds kinds) const {
        return (of(family).kinds & kinds) != 0;
    }
    /// False if no receiver wants any event that these writes could make.
    bool wants(const Writes& writes) const;
    EventNeeds needs(Family family) const;

    /// One row for each event and each subscriber that wants it. A subscriber's rows keep the order
    /// of the events.
    std::vector<EventRow> rows_of(std::span<const LeaseEvent> events) const;
    /// Call it after the commit, without holding a lock.
    void tell_listener(std::vector<LeaseEvent> events) const;

  private:
    struct Wishes {
        LeaseEventKinds kinds = 0;
        bool wants_reply = false;
        bool has_listener = false;
    };

    const Wishes& of(Family family) const { return family == Family::V4 ? v4_ : v6_; }

    const StoreOptions& options_;
    SubscriberList subscribers_;
    Wishes v4_, v6_;
};

}  // namespace leasehold
