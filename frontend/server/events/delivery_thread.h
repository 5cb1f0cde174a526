#pragma once
// Runs the Deliverer of one subscriber on a thread of its own, so that a slow receiver delays
// nobody else. Only stop() and the destructor wait for that thread. Thread-safe.

#include <memory>
#include <mutex>
#include <optional>

#include "events/deliverer.h"
#include "server/events/delivery_log.h"
#include "server/events/events_setup.h"
#include "store/stores.h"
#include "threads/loop_thread.h"

namespace leasehold {

class DeliveryThread {
  public:
    /// The thread waits for the first configure().
    DeliveryThread(const SubscriberId& id, Stores stores, EventsSetup setup);
    ~DeliveryThread();

    /// Replaces the receiver after its current call. The id must stay the same.
    void configure(DurableSubscriber subscriber);
    DeliveryTally tally() const;
    /// The duty, if this thread holds it and has been too busy to renew it.
    std::optional<DutyClaim> duty_to_renew() const;

    /// Lets the current delivery finish, and then ends the thread and gives up the duty. False: it
    /// has not ended within `patience`.
    bool stop(Duration patience) { return thread_.stop(patience); }
    /// Cuts the current delivery short. Its events will be delivered again.
    void interrupt();

  private:
    Duration tick();
    void use(DurableSubscriber subscriber);
    void end();

    const EventsSetup setup_;
    const DutyClaim claim_;
    const Stores stores_;
    // Only the thread uses these two.
    DeliveryLog log_;
    std::optional<Deliverer> deliverer_;

    mutable std::mutex mutex_;
    std::optional<DurableSubscriber> new_settings_;
    std::unique_ptr<Receiver> receiver_;  ///< only the thread replaces it
    DeliveryTally tally_;
    std::optional<MonotonicTime> on_duty_since_;  ///< the start of a tick that is still running
    bool interrupted_ = false;
    TickThread thread_;  ///< last, so that it ends before the members that it uses
};

}  // namespace leasehold
