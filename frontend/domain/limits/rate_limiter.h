#pragma once
// Counts messages against rate-limit, in a sliding window as Kea does. It knows classes and subnets
// only by their keys, so its counts survive a reload. Not thread-safe; the caller supplies the
// time.

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <span>
#include <vector>

#include "base/time.h"

namespace leasehold {

struct AppliedRate;  // domain/limits/limits.h

class RateLimiter {
  public:
    /// Spawned classes that are tracked. Beyond that, the one that has been silent longest is
    /// forgotten. Configured classes and subnets have as much room again, so that clients cannot
    /// displace them.
    static constexpr std::size_t kTrackedMax = 100'000;
    /// Rates of up to this many packets are exact. For higher ones, messages are counted in so many
    /// slices of the period, and a message may count for one slice longer than the period.
    static constexpr std::uint32_t kSlices = 16;

    explicit RateLimiter(std::size_t tracked_max = kTrackedMax) : tracked_max_(tracked_max) {}
    RateLimiter(const RateLimiter&) = delete;
    RateLimiter& operator=(const RateLimiter&) = delete;

    /// Counts one message toward all of `rates`, and returns nullptr. If it would exceed one of
    /// them, counts nothing and returns that one.
    const AppliedRate* admit(std::span<const AppliedRate> rates, MonotonicTime now);
    std::size_t tracked() const { return configured_.by_key.size() + spawned_.by_key.size(); }

  private:
    struct Slice {
        MonotonicTime last;  ///< when its last message came
        std::uint32_t messages = 0;
    };
    struct Window {
        std::uint64_t key = 0;
        std::vector<Slice> slices;  ///< the oldest first
    };
    struct Table {
        std::list<Window> by_use;  ///< the least recently used first
        std::map<std::uint64_t, std::list<Window>::iterator> by_key;
    };

    Table& table_of(const AppliedRate& applied);
    std::uint64_t recent_messages(const AppliedRate& applied, MonotonicTime now);
    void count(const AppliedRate& applied, MonotonicTime now);

    std::size_t tracked_max_;
    Table configured_, spawned_;
};

}  // namespace leasehold
