#pragma once
// The frontend's monotonic clock, for timers and waits. It keeps running while the host is
// suspended, as leases do. Leases never use it; their time is the database's (promise P5).

#include <algorithm>
#include <chrono>
#include <ctime>

#include "base/time.h"

namespace leasehold {

inline MonotonicTime read_clock(clockid_t clock) {
    timespec since{};
    clock_gettime(clock, &since);
    return {std::int64_t{since.tv_sec} * 1'000'000 + since.tv_nsec / 1000};
}

inline MonotonicTime monotonic_now() { return read_clock(CLOCK_BOOTTIME); }

/// Pauses while the host is suspended, so it suits measuring a thread's progress.
inline MonotonicTime awake_now() { return read_clock(CLOCK_MONOTONIC); }

/// The host's wall clock, by which the kernel stamps received packets. Leases never use it.
inline WallTime wall_now() {
    const auto since = std::chrono::system_clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(since).count()};
}

/// Converts a kernel timestamp to monotonic time, so that time spent in a socket's queue counts as
/// waiting. The age is clamped between zero and an hour, in case the wall clock was set meanwhile.
inline MonotonicTime arrived_at(WallTime stamp, WallTime wall, MonotonicTime monotonic) {
    return monotonic - std::clamp(wall - stamp, Duration{}, seconds(3600));
}

inline std::chrono::microseconds to_chrono(Duration length) {
    return std::chrono::microseconds(length.us);
}

}  // namespace leasehold
