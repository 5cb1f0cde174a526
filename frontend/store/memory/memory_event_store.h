#pragma once
// The outbox in memory, for a MemoryDatabase. It stores the same bodies as the SQL databases. All
// stores over that database write for its subscribers at once, without a KnownSubscribers.
// Thread-safe.

#include <map>
#include <mutex>

#include "store/events/audience.h"

namespace leasehold {

class MemoryDatabase;

class MemoryEventStore final : public EventStore {
  public:
    /// `leases` gives the clock, and must outlive this object.
    explicit MemoryEventStore(const MemoryDatabase& leases) : leases_(leases) {}

    Result<void> subscribe(const Subscription& subscription) override;
    Result<void> unsubscribe(const SubscriberId& id) override;
    Result<std::vector<Subscription>> subscriptions() override;
    Result<std::vector<StoredEvent>> read(const SubscriberId& id, std::size_t limit,
                                          std::uint64_t after) override;
    Result<void> erase(const SubscriberId& id, std::span<const std::uint64_t> event_ids,
                       bool as_dropped) override;
    Result<std::size_t> drop(const SubscriberId& id, DatabaseTime before,
                             std::uint64_t keep) override;
    Result<EventBacklog> backlog(const SubscriberId& id) override;
    Result<void> add(const SubscriberId& id, const LeaseEvent& event) override;

    // The database calls these two while it holds its own lock.
    SubscriberList named_subscribers(DatabaseTime now) const;
    void insert(std::vector<EventRow> rows);

  private:
    void count_dropped(const SubscriberId& id, std::size_t events);

    const MemoryDatabase& leases_;
    mutable std::mutex mutex_;
    std::map<SubscriberId, Subscription> subscriptions_;
    /// By subscriber_key and id.
    std::map<std::int64_t, std::map<std::uint64_t, EventRow>> rows_;
    std::uint64_t last_id_ = 0;
};

}  // namespace leasehold
