#pragma once
// An SQL database, as the stores of one thread use it. Each call has a deadline, connects if
// necessary, and is repeated after a lost connection or a collision. Several threads may share the
// session: they take turns, one call at a time.

#include <functional>
#include <memory>

#include "store/failover_gate.h"
#include "store/fair_lock.h"
#include "store/session.h"

namespace leasehold {

/// All members but `turns` belong to the thread whose turn it is.
struct SharedSession {
    /// `shared` is SessionPurpose::is_shared.
    explicit SharedSession(std::unique_ptr<Session> made, bool shared = false)
        : session(std::move(made)), is_shared(shared) {}

    const std::unique_ptr<Session> session;
    const bool is_shared;
    FairLock turns;
    bool must_reconnect = false;
    Session::Deadline connected_at;
    /// Calls fail with `away` until then, so that those in the queue do not each wait for a
    /// timeout.
    Session::Deadline away_until;
    Error away;

    // The state of GatedSession.
    Admission admission;
    Session::Deadline admitted_at;
    bool is_admitted = false;  ///< on this connection
    bool is_outdated = false;  ///< the connection may lead to the old primary
    bool in_transaction = false;
};

/// A shared session, or one for a single user.
struct SessionHandle : std::shared_ptr<SharedSession> {
    // NOLINTBEGIN(google-explicit-constructor)
    SessionHandle(std::shared_ptr<SharedSession> shared) : shared_ptr(std::move(shared)) {}
    template <class Kind>
    SessionHandle(std::unique_ptr<Kind> own)
        : shared_ptr(std::make_shared<SharedSession>(std::move(own))) {}
    // NOLINTEND(google-explicit-constructor)
};

class Database {
  public:
    explicit Database(SessionHandle shared, Duration time_limit = seconds(5))
        : shared_(std::move(shared)), session_(shared_->session.get()), time_limit_(time_limit) {}

    /// Outside a turn, only its dialect() may be used.
    Session& session() const { return *session_; }
    const SessionHandle& shared() const { return shared_; }
    /// Sends all calls through `gate`, which wraps session() and outlives them.
    void use_gate(Session& gate) { session_ = &gate; }
    void on_full_disk(std::function<void(const std::string&)> report) {
        on_full_disk_ = std::move(report);
    }

    /// Runs `work` while no other thread uses the session. It may make calls.
    template <class Work>
    auto in_turn(Work work) -> decltype(work()) {
        if (has_turn_) return work();
        const auto end = [](Database* self) { self->end_turn(); };
        const std::unique_ptr<Database, decltype(end)> turn(this);
        if (auto taken = take_turn(); !taken) return std::unexpected(taken.error());
        return work();
    }

    /// In a turn: sets the deadline of the next call, and returns it.
    Session::Deadline start();

    /// Runs `work` as one call. It must be a read, or a write that is safe to repeat.
    template <class Work, class Value = typename std::invoke_result_t<Work>::value_type>
    Result<Value> call(Work work) {
        const bool may_yield = !has_turn_;
        return in_turn([&]() -> Result<Value> {
            Session::Deadline deadline = start();
            for (unsigned tries = 1;; ++tries) {
                if (auto made = connect(); !made) return std::unexpected(made.error());
                auto answer = work();
                if (answer || !should_repeat(answer.error(), tries, deadline))
                    return std::move(answer).transform_error(
                        std::bind_front(&Database::give_up, this));
                if (!may_yield || answer.error().cause != SessionError::Cause::Lock) continue;
                if (auto back = yield_turn(deadline); !back) return std::unexpected(back.error());
            }
        });
    }

    /// Runs one statement as one call.
    Result<Answer> run(const Statement& statement, std::span<const Argument> arguments);
    /// Runs the steps as one transaction, in one call.
    Result<void> write(const std::vector<BoundStatement>& steps);

  private:
    Result<void> take_turn();
    void end_turn();
    /// Lets the waiting threads go first, and postpones `deadline` by the time that they take.
    Result<void> yield_turn(Session::Deadline& deadline);
    /// Does nothing if the session is connected.
    Result<void> connect();
    bool should_repeat(const SessionError& error, unsigned tries, Session::Deadline deadline);
    Error give_up(const SessionError& error);

    SessionHandle shared_;
    Session* session_;
    Duration time_limit_;
    std::function<void(const std::string&)> on_full_disk_;
    bool has_turn_ = false;
};

}  // namespace leasehold
