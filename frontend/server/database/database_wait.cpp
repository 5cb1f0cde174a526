#include "server/database/database_wait.h"

#include <utility>
#include <variant>

#include "server/database/reconnecting_store.h"
#include "server/runtime/clock.h"
#include "threads/task.h"

namespace leasehold {

namespace {

/// How often the wait for signals is interrupted to check for the database's answer.
constexpr Duration kListen = milliseconds(20);
/// How long the database may still take to answer after a request to stop.
constexpr Duration kStopGrace = milliseconds(500);

/// Runs `look` on another thread, so that a stuck database cannot block a request to stop. The
/// process may exit while that thread waits: it serves nothing yet, and migrations can resume.
std::variant<DatabaseState, WaitEnd> look_and_listen(const std::function<DatabaseState()>& look,
                                                     const StopAsked& stop_asked, const Log& log) {
    Task<DatabaseState> asking("database wait", look);
    do {
        if (const auto answer = asking.wait({})) {
            if (*answer) return **answer;
            return DatabaseState{DatabaseState::Kind::Unreachable, answer->error().message};
        }
    } while (!stop_asked(kListen));
    if (asking.wait(kStopGrace)) return WaitEnd::Stopped;
    log.warn(LogTopic::Server, "DHCP4_SHUTDOWN", "ended while the database did not answer");
    log.settle();  // _exit() follows, which runs no destructors
    return WaitEnd::StoppedUnanswered;
}

}  // namespace

WaitEnd wait_for_database(const std::function<DatabaseState()>& look,
                          const DatabaseConfig& database, const StopAsked& stop_asked,
                          const Log& log) {
    const ReconnectPlan plan = ReconnectPlan::of(database);
    const bool once = database.retry_on_startup == false;
    Backoff backoff = plan.backoff();
    for (std::uint32_t tries = 1;; ++tries) {
        const auto found = look_and_listen(look, stop_asked, log);
        if (const auto* end = std::get_if<WaitEnd>(&found)) return *end;
        const auto& state = std::get<DatabaseState>(found);
        if (state.kind == DatabaseState::Kind::Ready) return WaitEnd::Ready;
        const bool last = state.kind == DatabaseState::Kind::Unfit || once ||
                          (plan.may_exit && plan.tries_max && tries > *plan.tries_max);
        if (last) {
            log.error(LogTopic::Database, "DHCP4_INIT_FAIL", state.message);
            return WaitEnd::GivenUp;
        }
        const Duration wait = backoff.next();
        log.warn(LogTopic::Database, "DHCP4_DB_NOT_READY",
                 state.message + "; not serving, next try in " +
                     std::to_string(wait.us / 1'000'000) + " s");
        const MonotonicTime next = monotonic_now() + wait;
        for (Duration left = wait; left > Duration{}; left = next - monotonic_now()) {
            if (stop_asked(left)) return WaitEnd::Stopped;
        }
    }
}

}  // namespace leasehold
