#include "store/servers/steady_session.h"

#include <algorithm>
#include <utility>

#include "store/access/account_statements.h"
#include "store/access/audit_statements.h"
#include "store/cells.h"
#include "store/lease_table/history_statements.h"
#include "store/lease_table/lease_statements.h"
#include "store/reports/report_statements.h"
#include "store/servers/clock_statements.h"

namespace leasehold {
namespace {

/// A confirmation is about the clock as it was then, so it must not cover a later jump.
constexpr Duration kConfirmationLasts = seconds(600);

/// Whether the statement reclaims or deletes rows for their age, or selects them for that.
bool deletes_by_age(const Statement& statement) {
    constexpr std::string_view kNames[] = {statements::kReclaimMark.name,
                                           statements::kReclaimDelete.name,
                                           statements::kReclaimChoose.name,
                                           statements::kLockExpired.name,
                                           statements::kForgetChanges.name,
                                           statements::kCredentialsExpire.name,
                                           statements::kAuditExpired.name,
                                           statements::kSamplesDue.name,
                                           statements::kLinesForget.name,
                                           "config_revision_after_oldest",
                                           "config_uses_forget"};
    return std::ranges::contains(kNames, std::string_view(statement.name));
}

/// The time in the first column, which is where all statements that tell it have it.
std::optional<DatabaseTime> time_told(const Statement& statement, const Answer& answer) {
    const auto starts = [&](std::string_view text) { return statement.postgres.starts_with(text); };
    if (answer.rows.empty() || std::ranges::none_of(statements::kTellTheTime, starts))
        return std::nullopt;
    return DatabaseTime{number_of(answer.rows.front().front())};
}

class SteadySession final : public Session {
  public:
    SteadySession(std::unique_ptr<Session> inner, std::shared_ptr<SteadyTime> time)
        : inner_(std::move(inner)), time_(std::move(time)) {}

    Dialect dialect() const override { return inner_->dialect(); }
    bool sees_all_locks() const override { return inner_->sees_all_locks(); }
    bool connected() const override { return inner_->connected(); }
    void set_deadline(Deadline deadline) override { inner_->set_deadline(deadline); }
    SessionResult<Answer> run_raw(std::string_view sql) override { return inner_->run_raw(sql); }

    /// The server may be another one, or have restarted with another time.
    SessionResult<void> connect() override {
        in_transaction_ = false;
        is_suspect_ = true;
        applied_ = Duration{};
        return inner_->connect();
    }

    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        if (auto ready = prepare(); !ready) return std::unexpected(ready.error());
        if (const auto skips = must_skip(statement); !skips || *skips) {
            return skips.transform([](bool) { return Answer{}; });
        }
        const MonotonicTime asked = time_->now();
        auto answer = inner_->run(statement, arguments);
        const auto told = answer ? time_told(statement, *answer) : std::nullopt;
        if (!told || is_expected(*told, asked)) return answer;
        if (in_transaction_) {
            return std::unexpected(
                SessionError{SessionError::Kind::Retry, "the database's clock has jumped"});
        }
        return prepare().and_then([&] { return inner_->run(statement, arguments); });
    }

    SessionResult<Answer> run_together(std::span<const BoundStatement> steps) override {
        if (auto ready = prepare(); !ready) return std::unexpected(ready.error());
        const auto deletes = [](const BoundStatement& step) {
            return deletes_by_age(*step.statement);
        };
        // The base class calls run() for each step.
        if (std::ranges::any_of(steps, deletes)) return Session::run_together(steps);
        return inner_->run_together(steps);
    }

    SessionResult<Answer> begin_with(std::span<const BoundStatement> steps) override {
        if (auto ready = prepare(); !ready) return std::unexpected(ready.error());
        in_transaction_ = true;
        return inner_->begin_with(steps);
    }

    SessionResult<void> begin() override {
        auto begun = prepare().and_then([&] { return inner_->begin(); });
        in_transaction_ = begun.has_value();
        return begun;
    }

    SessionResult<void> commit() override {
        in_transaction_ = false;
        return inner_->commit();
    }

    SessionResult<void> commit_with(std::span<const BoundStatement> steps) override {
        in_transaction_ = false;
        return inner_->commit_with(steps);
    }

    void rollback() override {
        in_transaction_ = false;
        inner_->rollback();
    }

  private:
    /// Reads the clock if it is suspect, and gives the server the current correction.
    SessionResult<void> prepare() {
        if (in_transaction_) return {};
        if (is_suspect_) {
            const auto read = read_database_clock(*inner_, *time_);
            if (!read) return std::unexpected(read.error());
            is_suspect_ = false;
        }
        const Duration correction = time_->correction().value_or(Duration{});
        if (applied_ == correction) return {};
        auto done = inner_->run_raw(statements::set_clock_correction(dialect(), correction));
        if (done) applied_ = correction;
        // The caller's statement has not been sent.
        if (!done && !connected()) done.error().kind = SessionError::Kind::Lost;
        return done.transform([](const Answer&) {});
    }

    bool is_expected(DatabaseTime told, MonotonicTime asked) {
        if (time_->expects(told, asked)) return true;
        is_suspect_ = true;
        applied_.reset();  // a proxy may have moved the session
        return false;
    }

    /// A deletion cannot be undone, so the clock is read right before it.
    SessionResult<bool> must_skip(const Statement& statement) {
        if (!deletes_by_age(statement)) return false;
        if (!time_->allows_deleting()) return true;
        const MonotonicTime asked = time_->now();
        return inner_->run(statements::kClockAlone, {}).transform([&](const Answer& answer) {
            return !is_expected({number_of(answer.rows.at(0).at(0))}, asked);
        });
    }

    const std::unique_ptr<Session> inner_;
    const std::shared_ptr<SteadyTime> time_;
    bool in_transaction_ = false, is_suspect_ = true;
    std::optional<Duration> applied_;  ///< the correction that the server has
};

}  // namespace

std::unique_ptr<Session> steady_session(std::unique_ptr<Session> inner,
                                        std::shared_ptr<SteadyTime> time) {
    return std::make_unique<SteadySession>(std::move(inner), std::move(time));
}

SessionResult<ClockReading> read_database_clock(Session& session, SteadyTime& time) {
    const MonotonicTime asked = time.now();
    auto answer = session.run(statements::kClockRead, {});
    const bool has_table = answer.has_value();
    // A locked or forbidden table must not keep clients waiting.
    if (!has_table && session.connected()) answer = session.run(statements::kClockAlone, {});
    if (!answer) return std::unexpected(answer.error());
    const Row& row = answer->rows.at(0);
    const auto has = [&](std::size_t at) {
        return has_table && std::holds_alternative<std::int64_t>(row.at(at));
    };
    ClockReading reading{{number_of(row.at(0))}, asked, time.now()};
    if (has(1)) {
        const DatabaseTime raw{number_of(row[1])}, corrected{number_of(row[2])};
        reading.record = {corrected, raw - corrected, string_of(row[3]), {number_of(row[4])}};
    }
    if (has(5)) {
        const Duration age = reading.raw - DatabaseTime{number_of(row[5])};
        reading.is_confirmed = age >= Duration{} && age <= kConfirmationLasts;
    }
    // Only at the start and during a correction, so that a lock on `frontend` holds up no client.
    if (has_table && time.correction() != Duration{}) {
        const DatabaseTime latest = reading.raw + SteadyTime::kTolerance;
        const auto beat = session.run(statements::kClockRawBeat, scalars_of({latest.us}));
        if (!beat && !session.connected()) return std::unexpected(beat.error());
        if (const auto* us = beat ? std::get_if<std::int64_t>(&beat->rows.at(0).at(0)) : nullptr)
            reading.add_raw_beat({*us});
    }
    time.learn(reading);
    return reading;
}

}  // namespace leasehold
