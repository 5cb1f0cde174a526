#pragma once
// Waits at start-up for an unavailable database, and handles requests to stop meanwhile.

#include <functional>
#include <string>

#include "base/time.h"
#include "domain/settings/database_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/signals.h"

namespace leasehold {

/// Is the database fit to serve from?
struct DatabaseState {
    enum class Kind {
        Ready,
        Unreachable,  ///< or empty, or too old: worth another try
        Unfit,        ///< too new, or another program's
    };
    Kind kind = Kind::Ready;
    std::string message;
};

/// How waiting for the database ended.
enum class WaitEnd {
    Ready,
    GivenUp,  ///< the reason is logged
    Stopped,
    /// Stopped while a thread still waits for the database. The objects that `look` uses must stay
    /// alive, so the process can only end by _exit().
    StoppedUnanswered,
};

/// Calls `look` with growing waits until the database is ready; only once if retry-on-startup is
/// false.
WaitEnd wait_for_database(const std::function<DatabaseState()>& look,
                          const DatabaseConfig& database, const StopAsked& stop_asked,
                          const Log& log);

}  // namespace leasehold
