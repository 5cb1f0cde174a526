#pragma once
// A pause that doubles with each failure, up to a limit. A value type without a clock.

#include <algorithm>
#include <utility>

#include "base/time.h"

namespace leasehold {

class Backoff {
  public:
    constexpr Backoff(Duration first, Duration max) : first_(first), max_(max), pause_(first) {}

    /// Returns the pause after this failure, and doubles the one after the next.
    Duration next() { return std::exchange(pause_, std::min(pause_ + pause_, max_)); }
    /// What next() will return.
    Duration peek() const { return pause_; }
    void reset() { pause_ = first_; }

  private:
    Duration first_, max_, pause_;
};

}  // namespace leasehold
