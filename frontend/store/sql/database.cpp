#include "store/sql/database.h"

#include <algorithm>
#include <exception>

namespace leasehold {
namespace {

using CallClock = Session::Deadline::clock;

constexpr unsigned kCallTriesMax = 3;
/// Long enough for a call that runs into its deadline, and for the reconnect after it.
constexpr std::chrono::seconds kTurnWaitMax(12);
constexpr CallClock::duration kAwayMax = std::chrono::milliseconds(200);
constexpr std::chrono::seconds kConnectionAgeMin(2);

}  // namespace

Result<void> Database::take_turn() {
    has_turn_ = shared_->turns.take(CallClock::now() + kTurnWaitMax);
    if (!has_turn_)
        return fail(
            "no answer in time: other work of this frontend is waiting for the database on the "
            "same session. Look there for a slow or blocked statement of this frontend",
            Error::Kind::Away);
    if (CallClock::now() >= shared_->away_until) return {};
    return std::unexpected(shared_->away);
}

void Database::end_turn() {
    if (!std::exchange(has_turn_, false)) return;
    // A lack of memory may have left a transaction open.
    if (std::uncaught_exceptions() > 0) {
        shared_->must_reconnect = true;
        try {
            shared_->session->rollback();
        } catch (const std::bad_alloc&) {  // the reconnect then frees the locks
        }
    }
    shared_->turns.give_back();
}

Result<void> Database::yield_turn(Session::Deadline& deadline) {
    const auto left = deadline - CallClock::now();
    end_turn();
    return take_turn().transform(
        [&] { session_->set_deadline(deadline = CallClock::now() + left); });
}

Session::Deadline Database::start() {
    const auto deadline = CallClock::now() + std::chrono::microseconds(time_limit_.us);
    session_->set_deadline(deadline);
    return deadline;
}

Result<Answer> Database::run(const Statement& statement, std::span<const Argument> arguments) {
    return call([&] { return session_->run(statement, arguments); });
}

Result<void> Database::write(const std::vector<BoundStatement>& steps) {
    return call([&] { return session_->run_together(steps); }).transform([](const Answer&) {});
}

Result<void> Database::connect() {
    SharedSession& shared = *shared_;
    if (session_->connected() && !shared.must_reconnect) return {};
    const auto begun = CallClock::now();
    shared.must_reconnect = shared.is_admitted = shared.is_outdated = shared.in_transaction = false;
    const auto made = session_->connect();
    const auto now = shared.connected_at = CallClock::now();
    if (made) return {};
    shared.away = {made.error().message, Error::Kind::Away};
    if (shared.is_shared) shared.away_until = now + std::min(now - begun, kAwayMax);
    return std::unexpected(shared.away);
}

bool Database::should_repeat(const SessionError& error, unsigned tries,
                             Session::Deadline deadline) {
    using enum SessionError::Kind;
    if (on_full_disk_ && error.cause == SessionError::Cause::FullDisk) on_full_disk_(error.message);
    // A repeat after the deadline would fail too, and hide the original error.
    return (error.kind == Lost || error.kind == InDoubt || error.kind == Retry) &&
           tries < kCallTriesMax && CallClock::now() < deadline;
}

Error Database::give_up(const SessionError& error) {
    if (error.kind == SessionError::Kind::Retry) return {error.message, Error::Kind::Busy};
    if (error.kind == SessionError::Kind::Barred) return {error.message, Error::Kind::Barred};
    if (!session_->connected()) return {error.message, Error::Kind::Away};
    // Some remedies reach only new connections, such as a grant on a whole database of MySQL.
    shared_->must_reconnect = shared_->is_shared && error.kind == SessionError::Kind::Unusable &&
                              CallClock::now() > shared_->connected_at + kConnectionAgeMin;
    return {error.message};
}

}  // namespace leasehold
