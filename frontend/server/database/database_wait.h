#pragma once
// Waits at the start for a database that is away, and goes on listening meanwhile.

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
        Unfit,        ///< too new, or somebody else's
    };
    Kind kind = Kind::Ready;
    std::string message;
};

/// How waiting for the database ended.
enum class WaitEnd {
    Ready,
    GivenUp,  ///< the log says why
    Stopped,
    /// The same, but a thread still waits for an answer: what `look` uses must stay, and the
    /// process can only end by _exit().
    StoppedUnanswered,
};

/// Asks until the database is ready, with growing waits, or once if retry-on-startup
/// is false.
WaitEnd wait_for_database(const std::function<DatabaseState()>& look,
                          const DatabaseConfig& database, const StopAsked& stop_asked,
                          const Log& log);

}  // namespace leasehold
