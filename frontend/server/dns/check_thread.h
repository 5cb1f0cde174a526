#pragma once
// Runs one FailoverCheck on a thread with a database session of its own, so that a slow zone
// transfer does not hold up the keeper. One thread owns the object.

#include <memory>
#include <optional>

#include "dns/failover_check.h"
#include "server/database/reconnecting_store.h"
#include "threads/loop_thread.h"

namespace leasehold {

class DnsCheckThread {
  public:
    DnsCheckThread(OpenStore open_store, std::shared_ptr<const Config> config,
                   std::shared_ptr<const DnsSettings> zones);

    /// Nothing while the check runs.
    std::optional<CheckOutcome> outcome() const;

  private:
    CheckOutcome run(LoopThread& thread) const;

    const OpenStore open_store_;
    const std::shared_ptr<const Config> config_;
    const std::shared_ptr<const DnsSettings> zones_;
    CheckOutcome outcome_;
    std::optional<LoopThread> thread_;  ///< its destructor waits for the step that is under way
};

}  // namespace leasehold
