#pragma once
// Runs one FailoverCheck on a thread of its own, so that a slow zone transfer does not hold up the
// keeper. One thread owns the object.

#include <memory>
#include <optional>

#include "dns/failover_check.h"
#include "server/dns/gss_keys.h"
#include "store/stores.h"
#include "threads/loop_thread.h"

namespace leasehold {

class DnsCheckThread {
  public:
    DnsCheckThread(Stores stores, std::shared_ptr<const Config> config,
                   std::shared_ptr<const DnsSettings> zones, const GssKeys* keys);

    /// Nothing while the check runs.
    std::optional<CheckOutcome> outcome() const;

  private:
    CheckOutcome run(LoopThread& thread) const;

    const Stores stores_;
    const std::shared_ptr<const Config> config_;
    const std::shared_ptr<const DnsSettings> zones_;
    const GssKeys* keys_;
    CheckOutcome outcome_;
    std::optional<LoopThread> thread_;  ///< its destructor waits for the step that is under way
};

}  // namespace leasehold
