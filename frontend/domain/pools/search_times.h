#pragma once
// When the store was last searched for free addresses, so that full pools do not keep it busy, and
// where the next search begins. Not thread-safe; all times are the database's.

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "base/ip.h"
#include "base/time.h"
#include "domain/lease.h"

namespace leasehold {

class SearchTimes {
  public:
    /// May a worker read the recent changes? Not for 10 ms after that was in vain. Nor if the known
    /// changes are so old that the read would be long: then are_changes_missed() becomes true.
    bool may_look_at_changes(DatabaseTime now);
    /// True while a worker needs changes that the housekeeping has yet to read.
    bool are_changes_missed() const { return changes_seen_ < missed_at_; }
    void looked_in_vain(DatabaseTime now) { looked_in_vain_ = now; }
    /// The time up to which changes are known, but for those that were late.
    DatabaseTime changes_seen() const { return changes_seen_; }
    void saw_changes(DatabaseTime up_to) { changes_seen_ = std::max(changes_seen_, up_to); }

    /// May the store be asked for the whole pool now? At most once a second per subnet; notes the
    /// time.
    bool may_refresh(std::uint32_t subnet_id, DatabaseTime now, LeaseKind kind = LeaseKind::V4);
    /// Where the next search of the subnet starts: what start_refresh_at() last said, or 0.0.0.0.
    Ip refresh_start(std::uint32_t subnet_id, LeaseKind kind = LeaseKind::V4) const;
    void start_refresh_at(std::uint32_t subnet_id, const Ip& address,
                          LeaseKind kind = LeaseKind::V4);

  private:
    DatabaseTime changes_seen_, looked_in_vain_, missed_at_;
    using Pools = std::pair<std::uint32_t, LeaseKind>;  ///< of a subnet, those of one kind

    std::map<Pools, DatabaseTime> refreshed_;
    std::map<Pools, Ip> refresh_starts_;
};

}  // namespace leasehold
