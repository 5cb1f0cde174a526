#pragma once
// Collects the outbox's faults for the log and the frontend's health. A store never fails a lease
// because it cannot write the lease's events; it reports here instead. Thread-safe.

#include <array>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>

#include "base/log_limiter.h"
#include "base/trouble.h"

namespace leasehold {

enum class OutboxFault : std::uint8_t {
    ListUnreadable,   ///< the table `subscriber` cannot be read, so the last list stays in use
    EventsLost,       ///< leases were committed without their events
    EventUnreadable,  ///< a stored event could not be decoded, and was deleted
    CauseShortened,   ///< an event was stored without its packets, because they were too large
};

class OutboxFaults {
  public:
    /// Each kind of fault is logged at most once in this time, and impairs health for as long.
    static constexpr Duration kRemembered = seconds(60);
    using LogFault = std::function<void(OutboxFault fault, const std::string& text)>;

    explicit OutboxFaults(std::function<MonotonicTime()> clock) : clock_(std::move(clock)) {}

    /// `log` is called on the reporting thread, and must not call this object. nullptr removes it.
    void log_to(LogFault log);
    /// `events` is the number of affected events. `detail` is the database's error, if any.
    void report(OutboxFault fault, std::uint64_t events, const std::string& detail);
    /// The affected events since the process started.
    std::uint64_t total(OutboxFault fault) const;
    /// Describes why events are being lost. Empty if none were lost recently.
    Trouble trouble() const;

  private:
    struct Record {
        std::uint64_t total = 0;
        std::string detail;
        std::optional<MonotonicTime> reported_at;
        LogLimiter limiter{1, kRemembered};
    };

    Trouble trouble_of(OutboxFault fault) const;

    const std::function<MonotonicTime()> clock_;
    mutable std::mutex mutex_;
    LogFault log_;
    std::array<Record, 4> records_;  ///< indexed by OutboxFault
};

}  // namespace leasehold
