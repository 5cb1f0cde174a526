#pragma once
// Shows the faults of the stores' outbox (outbox_faults.h) in the log and in the frontend's health.

#include <memory>

#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "store/events/known_subscribers.h"

namespace leasehold {

class OutboxWatch final : public Service {
  public:
    /// The log must outlive this object.
    OutboxWatch(std::shared_ptr<KnownSubscribers> subscribers, const Log& log);
    ~OutboxWatch() override;
    OutboxWatch(const OutboxWatch&) = delete;
    OutboxWatch& operator=(const OutboxWatch&) = delete;

    void report(FrontendStatus& status) override;

  private:
    const std::shared_ptr<KnownSubscribers> subscribers_;
};

}  // namespace leasehold
