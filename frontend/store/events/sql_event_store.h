#pragma once
// The EventStore for every SQL database. Belongs to one thread.

#include <map>

#include "store/events/backlog_counter.h"
#include "store/events/known_subscribers.h"
#include "store/sql/database.h"

namespace leasehold {

/// The subscriptions in an answer of kSubscribers that some frontend still names.
std::vector<Subscription> named_subscriptions(const Answer& answer);

class SqlEventStore final : public EventStore {
  public:
    /// Both must outlive this object. `known` may be nullptr, as StoreOptions::subscribers.
    SqlEventStore(Database& database, KnownSubscribers* known)
        : database_(database), known_(known) {}

    Result<void> subscribe(const Subscription& subscription) override;
    Result<void> unsubscribe(const SubscriberId& id) override;
    Result<std::vector<Subscription>> subscriptions() override;
    /// Deletes the events that it cannot decode, and counts them as dropped.
    Result<std::vector<StoredEvent>> read(const SubscriberId& id, std::size_t limit,
                                          std::uint64_t after) override;
    Result<void> erase(const SubscriberId& id, std::span<const std::uint64_t> event_ids,
                       bool as_dropped) override;
    Result<std::size_t> drop(const SubscriberId& id, DatabaseTime before,
                             std::uint64_t keep) override;
    Result<EventBacklog> backlog(const SubscriberId& id) override;
    Result<void> add(const SubscriberId& id, const LeaseEvent& event) override;

    /// The subscribers for which the next write makes events. Reads them if the list is too old.
    /// If the database answers but refuses that, it reports a fault and returns the old list.
    Result<SubscriberList> named_subscribers();

  private:
    Result<Answer> oldest(std::int64_t key, std::size_t limit);
    /// `first` is the answer of oldest().
    Result<std::uint64_t> count(std::int64_t key, const Answer& first);

    Database& database_;
    KnownSubscribers* known_;
    std::map<std::int64_t, BacklogCounter> counters_;  ///< by subscriber_key
};

}  // namespace leasehold
