#pragma once
// Limits how often one kind of line is logged, and counts the events that got none. A period begins
// with its first event. A value type; the caller supplies the time.

#include <cstdint>
#include <optional>
#include <utility>

#include "base/time.h"

namespace leasehold {

inline constexpr Duration kLogLimitPeriod = seconds(60);

class LogLimiter {
  public:
    /// Allows one line a minute.
    LogLimiter() = default;
    LogLimiter(std::uint32_t lines_max, Duration period) : lines_max_(lines_max), period_(period) {}

    /// Counts an event. If it may be logged, returns the number of events since the last line.
    std::optional<std::uint64_t> happened(MonotonicTime now) {
        ++unlogged_;
        if (lines_ == 0 || now >= period_end_) {
            period_end_ = now + period_;
            lines_ = 0;
        }
        if (lines_ == lines_max_) return std::nullopt;
        ++lines_;
        return std::exchange(unlogged_, 0);
    }

    /// Returns and forgets the number of events without a line, once their period has ended.
    std::uint64_t take_omitted(MonotonicTime now) {
        return now >= period_end_ ? std::exchange(unlogged_, 0) : 0;
    }

  private:
    std::uint32_t lines_max_ = 1, lines_ = 0;
    Duration period_ = kLogLimitPeriod;
    MonotonicTime period_end_;
    std::uint64_t unlogged_ = 0;
};

}  // namespace leasehold
