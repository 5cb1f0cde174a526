#pragma once
// Logs and counts the events of one keeper, and limits floods of lines. One thread uses it.

#include <string>

#include "base/log_limiter.h"
#include "dns/events.h"
#include "server/observer/counters.h"
#include "server/observer/repeated_lines.h"

namespace leasehold {

class DnsEventLog {
  public:
    DnsEventLog(Family family, const Log& log, Counters& counters)
        : family_(family), log_(log), counters_(counters) {}

    void note(DnsEvent event, const std::string& text, MonotonicTime now);
    /// Logs how many lines were omitted in the seconds that are over.
    void tick(MonotonicTime now);

  private:
    void write(const LineKind& kind, const std::string& text) const;

    const Family family_;
    const Log& log_;
    Counters& counters_;
    RepeatedLines repeated_;
    LogLimiter no_zone_, database_;
};

}  // namespace leasehold
