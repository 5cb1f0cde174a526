#pragma once
// The committed leases that a frontend has seen, and when they end: all that it knows while no
// database answers (serve-during-outage: renewals). It never reports more time than was committed,
// because it assumes the latest time that the database's clock may show. Not thread-safe.

#include <cstdint>
#include <unordered_map>

#include "base/clock_offset.h"
#include "base/ip.h"
#include "base/time.h"
#include "domain/lease.h"

namespace leasehold {

class KnownLeases {
  public:
    /// Starts switched off: remembers nothing, and what it knew is gone.
    void switch_on(bool on);
    /// The database said `database` in answer to what was asked at `asked`: now is no later there
    /// than that, plus what has passed here since.
    void observe(DatabaseTime database, MonotonicTime asked);

    /// A row as the store has it: remembered if it is somebody's unexpired lease, else forgotten.
    void learn(const Lease& row);
    void forget(const Ip& address);
    void forget_all();

    /// What is left at `now` of the owner's lease of this address, in whole seconds;
    /// kInfiniteLifetime: for ever; 0: nothing that is known of.
    std::uint32_t seconds_left(const Ip& address, const Bytes& owner, MonotonicTime now) const;
    /// The same for a lease of any length: a delegated prefix, or an address of either family.
    std::uint32_t seconds_left(const Prefix& leased, const Bytes& owner, MonotonicTime now) const;
    std::size_t size() const { return leases_.size(); }

    /// Leases beyond are not remembered: some 50 MB.
    static constexpr std::size_t kMax = 1'000'000;

  private:
    struct Known {
        std::uint64_t owner_hash = 0;
        DatabaseTime expires_at;
    };

    using ChangeTimes = std::unordered_map<std::uint64_t, DatabaseTime>;

    /// True if a later change of this row has been learnt: one thread may read a row before it
    /// changes, and tell it afterwards. For IPv4, PoolView keeps such rows away.
    bool is_outdated(const Lease& row);

    bool on_ = false;
    ClockOffset offset_max_;  ///< of the database's clock, at most
    DatabaseTime observed_;
    std::unordered_map<std::uint64_t, Known> leases_;  ///< by a hash of the address
    ChangeTimes changed_lately_, changed_before_;      ///< likewise, of IPv6
    DatabaseTime turned_at_;                           ///< when the first became the second
};

}  // namespace leasehold
