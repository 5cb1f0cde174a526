#pragma once
// Finds the updates of one family that a failover made the database forget. It runs the repair,
// orphans included. kea-dhcp-ddns shows no zones, so in that case it has every record sent again.
// It only writes requests for the keeper. Its lookups block, so it needs a thread of its own.

#include <memory>
#include <optional>

#include "dns/failover_watch.h"
#include "dns/repair.h"
#include "store/stores.h"

namespace leasehold {

class FailoverCheck {
  public:
    /// `zones` is nullptr if requests go to kea-dhcp-ddns. `lookup` must outlive this object.
    FailoverCheck(std::shared_ptr<const Config> config, std::shared_ptr<const DnsSettings> zones,
                  DnsLookup& lookup);

    /// Does a bounded part of the work. Returns the outcome after the last one.
    std::optional<CheckOutcome> step(const Stores& stores);
    /// How long the caller should wait before the next step.
    Duration pause() const { return pause_; }

  private:
    /// True: that was the last page.
    Result<bool> resend_page(DnsStore& store);

    const Family family_;
    const std::shared_ptr<const DnsSettings> zones_;
    std::optional<DnsRepair> repair_;
    std::optional<DnsRecordId> resent_until_;
    Duration pause_;
};

}  // namespace leasehold
