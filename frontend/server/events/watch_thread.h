#pragma once
// Runs the BacklogWatch on a thread, and renews the duties of deliverers that wait for a slow
// receiver. While the cluster has no subscriber, it opens a session only now and then, to look for
// abandoned backlogs. Thread-safe.

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "events/backlog_watch.h"
#include "server/events/delivery_log.h"
#include "server/events/events_setup.h"
#include "store/stores.h"
#include "threads/loop_thread.h"

namespace leasehold {

class WatchThread {
  public:
    /// `duties_to_renew` is called on the thread.
    WatchThread(EventsSetup setup, std::function<std::vector<DutyClaim>()> duties_to_renew);

    void configure(std::vector<DurableSubscriber> subscribers);
    /// Waits until the subscribers of the last configure() are in the database, or that has failed.
    void wait_for_subscriptions(Duration patience);
    EventsStatus status() const;
    bool stop(Duration patience) { return thread_.stop(patience); }

  private:
    Duration tick();
    Duration watch();

    const EventsSetup setup_;
    const std::function<std::vector<DutyClaim>()> duties_to_renew_;
    // Only the thread uses these four.
    DeliveryLog log_;
    BacklogWatch watch_;
    std::optional<Stores> stores_;
    MonotonicTime rests_until_;

    mutable std::mutex mutex_;
    std::condition_variable ticked_;
    std::optional<std::vector<DurableSubscriber>> new_subscribers_;
    bool is_subscribing_ = false;
    EventsStatus status_;
    TickThread thread_;  ///< last, so that it ends before the members that it uses
};

}  // namespace leasehold
