#pragma once
// Runs a deliverer for each durable subscriber, and the watch over all backlogs. A reload touches
// only the subscribers that it changes, and waits for none of them.

#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "server/events/delivery_thread.h"
#include "server/events/watch_thread.h"
#include "server/runtime/service.h"

namespace leasehold {

class EventsService final : public Service {
  public:
    explicit EventsService(EventsSetup setup);

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    /// Waits a few seconds at most for the subscriptions, so that the first lease has its event.
    /// Add this service before all that write leases.
    void start() override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;

  private:
    using Threads = std::map<SubscriberId, std::unique_ptr<DeliveryThread>>;

    void switch_to(std::vector<DurableSubscriber> wanted);
    std::vector<DutyClaim> duties_to_renew() const;

    const EventsSetup setup_;
    std::vector<DurableSubscriber> first_, running_;  ///< `first_` waits for start()
    bool started_ = false;
    /// The watch's thread reads `threads_`, and the main thread changes it.
    mutable std::mutex mutex_;
    Threads threads_;
    Threads prepared_;  ///< idle threads for the subscribers that the next switch adds
    /// Threads that were told to stop, and may still be waiting for the database.
    std::vector<std::unique_ptr<DeliveryThread>> retired_;
    WatchThread watch_;
};

}  // namespace leasehold
