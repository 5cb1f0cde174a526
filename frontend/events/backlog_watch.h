#pragma once
// Keeps this frontend's subscriptions alive, measures every backlog of the cluster, and enforces
// their limits. It also removes the subscribers that no frontend names any more. Every frontend has
// one, used by one thread. It has no clock of its own.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "events/status.h"
#include "events/subscriptions.h"
#include "store/duties/duty_store.h"
#include "store/stores.h"

namespace leasehold {

class BacklogWatch {
  public:
    BacklogWatch(std::string frontend, std::function<MonotonicTime()> clock, DeliveryNotes notes);

    void configure(std::vector<DurableSubscriber> subscribers);
    /// Does the work that is due, the subscriptions first. Returns the time of the next tick.
    MonotonicTime tick(const Stores& stores);

    /// Without the deliverers' tallies.
    EventsStatus status() const;
    /// Neither the configuration nor, as far as is known, the database has a subscriber.
    bool has_nothing_to_watch() const { return own_.empty() && watched_.empty(); }

  private:
    struct Watched {
        SubscriberStatus status;
        MonotonicTime due = {};
        std::optional<std::uint64_t> dropped_before = std::nullopt;
        std::optional<MonotonicTime> dropped_at = std::nullopt;
        /// Since when this watch has seen the subscription lapsed, without a database error.
        std::optional<MonotonicTime> lapsed_since = std::nullopt;
    };
    struct StoreError {
        MonotonicTime since;
        std::string message;
    };

    struct Round {
        MonotonicTime begun;
        std::optional<DutyHolders> holders = std::nullopt;  ///< read for the first that has a duty
    };

    Result<void> work(const Stores& stores);
    Result<std::vector<Subscription>> subscribe(EventStore& store,
                                                const std::vector<Subscription>& rows);
    Result<void> measure(const Stores& stores, Round& round, const Subscription& row,
                         Watched& watched);
    Result<void> trim(EventStore& store, const Subscription& row, const EventBacklog& backlog,
                      Watched& watched);
    const DurableSubscriber* own(const SubscriberId& id) const;

    const std::string frontend_;
    const std::function<MonotonicTime()> clock_;
    const DeliveryNotes notes_;
    std::vector<DurableSubscriber> own_;
    std::map<SubscriberId, Watched> watched_;
    MonotonicTime due_, subscribe_due_;
    std::optional<StoreError> store_error_;
};

}  // namespace leasehold
