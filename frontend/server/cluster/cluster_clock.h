#pragma once
// Estimates the database's clock between two queries, as the monotonic clock plus an offset. Gossip
// takes its timestamps from it; leases never do (promise P5). A value type.

#include <algorithm>

#include "base/clock_offset.h"

namespace leasehold {

class ClusterClock {
  public:
    /// Updates the offset from `said`, the database's time in a query that ran from `asked` to
    /// `answered`. Those two bound the true offset, so the estimate is clamped to that range.
    void learn(DatabaseTime said, MonotonicTime asked, MonotonicTime answered) {
        const ClockOffset low = ClockOffset::between(said, answered);
        const ClockOffset high = ClockOffset::between(said, asked);
        const Duration between = high.ahead - low.ahead;
        offset_ = known_ ? std::clamp(offset_, low, std::max(low, high))
                         : ClockOffset{low.ahead + Duration{between.us / 2}};
        known_ = true;
    }
    bool known() const { return known_; }
    /// The database's time at this point of the monotonic clock; only if known().
    DatabaseTime at(MonotonicTime monotonic) const { return offset_.at(monotonic); }
    /// How far the host's wall clock, which read `wall` at `monotonic`, is ahead of the database's
    /// raw clock. Used only for diagnostics.
    Duration wall_ahead(WallTime wall, MonotonicTime monotonic) const {
        return {wall.us - (at(monotonic) + correction_).us};
    }
    /// The same clock, given that the database's raw clock is `correction` ahead of what it said.
    ClusterClock with_correction(Duration correction) const {
        ClusterClock clock = *this;
        clock.correction_ = correction;
        return clock;
    }

  private:
    bool known_ = false;
    ClockOffset offset_;
    Duration correction_;
};

}  // namespace leasehold
