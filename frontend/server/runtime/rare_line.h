#pragma once
// Rate-limits a log line: the first event is logged at once, and later ones at most once a minute,
// with their count. A value type; the caller supplies the time.

#include <cstdint>
#include <optional>
#include <utility>

#include "base/time.h"

namespace leasehold {

inline constexpr Duration kRareLine = seconds(60);

class RareLine {
  public:
    /// Counts an event. If a line is due, returns the number of events since the last line.
    std::optional<std::uint64_t> happened(MonotonicTime now) {
        ++count_;
        if (said_ && now - *said_ < kRareLine) return std::nullopt;
        said_ = now;
        return std::exchange(count_, 0);
    }

  private:
    std::optional<MonotonicTime> said_;
    std::uint64_t count_ = 0;
};

}  // namespace leasehold
