#pragma once
// Counts and logs what goes wrong with packet-hook or RADIUS. Each cause has its own budget of
// lines, so a flood of one hides no other. Thread-safe.

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "base/log_limiter.h"
#include "domain/hooks/hook_settings.h"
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
    Lost,       ///< the program or the connection has ended, or a server has failed
    Ready,      ///< the program has answered the greeting, or a server answers again
    // The reasons for ignoring an answer of RADIUS
    Late,
    Malformed,
    Forged,
    Unsigned,
};

class HookLog {
  public:
    static constexpr std::uint32_t kLinesPerMinute = 10;

    struct OwnCounters {
        Counter answers, cache_hits, stale_verdicts;
    };

    /// Each line begins with `name`. The references must outlive this.
    HookLog(Authority authority, std::string name, const Log& log, Counters& counters)
        : authority_(authority), name_(std::move(name)), log_(log), counters_(counters) {}

    void report(HookIncident incident, const std::string& text, MonotonicTime now);
    Counters& counters() const { return counters_; }
    Authority authority() const { return authority_; }
    OwnCounters own_counters() const;

  private:
    const Authority authority_;
    const std::string name_;
    const Log& log_;
    Counters& counters_;
    std::mutex mutex_;
    std::map<HookIncident, LogLimiter> limiters_;
};

/// "packet-hook of Dhcp4"
std::string hook_name(Family family);

}  // namespace leasehold
