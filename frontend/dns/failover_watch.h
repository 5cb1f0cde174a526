#pragma once
// Decides when the zones must be checked because the database has had a failover. The keeper that
// sent the lost updates may have died, so two rows of the table `duty` carry this over to the next:
// "dns4-epoch" has the latest epoch as its instance, and "dns4-checked" the latest one whose check
// is complete. Their duties end at once, so any keeper may write them.

#include <cstdint>
#include <string>

#include "base/backoff.h"
#include "dns/events.h"
#include "store/dns/dns_store.h"
#include "store/failover_gate.h"
#include "store/stores.h"

namespace leasehold {

struct CheckOutcome {
    bool is_complete = false;  ///< otherwise the check is repeated
    std::string text = {};     ///< for the log
};

class FailoverWatch {
  public:
    /// `claim` is the keeper's. `events` must outlive this object.
    FailoverWatch(DutyClaim claim, const DnsEvents& events)
        : claim_(std::move(claim)), events_(events) {}

    /// 0 until the first enter().
    Epoch epoch() const { return epoch_; }
    /// True if this ends an earlier epoch.
    bool enter(Epoch epoch);
    /// Reads and writes the two rows as needed. `may_check`: the keeper holds the duty, and has
    /// planned all leases.
    Result<void> tick(const Stores& stores, bool may_check, MonotonicTime now);
    /// True: the caller must run a FailoverCheck, and then call end_check().
    bool begin_check();
    void end_check(const CheckOutcome& outcome, MonotonicTime now);

  private:
    enum class Stage : std::uint8_t { Idle, Entered, Waiting, Due, Checked };

    DutyClaim row(const char* suffix) const;

    const DutyClaim claim_;
    const DnsEvents& events_;
    Epoch epoch_ = 0;
    Epoch checking_ = 0;  ///< the epoch of the check that is under way
    Stage stage_ = Stage::Idle;
    bool saw_failover_ = false;
    unsigned failed_checks_ = 0;
    Backoff backoff_{seconds(4), seconds(3600)};
    MonotonicTime check_due_;
};

}  // namespace leasehold
