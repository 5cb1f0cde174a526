#pragma once
// Counts and logs what goes wrong with packet-hook. Each cause has its own budget of lines, so a
// flood of one hides no other. Thread-safe.

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "base/log_limiter.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"

namespace leasehold {

enum class HookIncident : std::uint8_t {
    // The failures of one question
    Timeout,
    WrongAnswer,
    ReportedError,  ///< the answer has "error"
    Unavailable,    ///< the program is not running, or ended before it answered
    Overload,       ///< too many messages wait
    // Others
    Note,       ///< a part of an answer has no effect
    StrayLine,  ///< a line answers no question
    Lost,       ///< the program or the connection has ended, or could not begin
    Ready,      ///< the program has answered the greeting
};

class HookLog {
  public:
    static constexpr std::uint32_t kLinesPerMinute = 10;

    /// The references must outlive this.
    HookLog(Family family, const Log& log, Counters& counters)
        : family_(family), log_(log), counters_(counters) {}

    void report(HookIncident incident, const std::string& text, MonotonicTime now);
    Counters& counters() const { return counters_; }

  private:
    const Family family_;
    const Log& log_;
    Counters& counters_;
    std::mutex mutex_;
    std::map<HookIncident, LogLimiter> limiters_;
};

/// "packet-hook of Dhcp4"
std::string hook_name(Family family);

}  // namespace leasehold
