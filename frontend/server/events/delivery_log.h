#pragma once
// Writes the notes of one deliverer or backlog watch to the log, and limits floods of lines. One
// thread uses it.

#include <map>
#include <string>

#include "base/log_limiter.h"
#include "events/status.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class DeliveryLog {
  public:
    explicit DeliveryLog(const Log& log) : log_(log) {}

    void note(DeliveryNote note, const std::string& subscriber, const std::string& text,
              MonotonicTime now);

  private:
    const Log& log_;
    std::map<std::string, LogLimiter> rare_;  ///< by id and subscriber
    bool owes_recovery_ = false;              ///< a failure was logged, and its end was not
};

}  // namespace leasehold
