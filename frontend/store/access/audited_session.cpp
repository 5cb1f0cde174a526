#include "store/access/audited_session.h"

#include <utility>

#include "store/access/audit_store.h"
#include "store/sql/statement.h"

namespace leasehold {
namespace {

// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): the header gives the reason
thread_local AuditScope* open_audit_scope = nullptr;

}  // namespace

AuditScope::AuditScope(const AuditEntry& entry, const DatabaseConfig& trail)
    : entry_(storable_entry(entry)), trail_(trail), outer_(std::exchange(open_audit_scope, this)) {}

AuditScope::~AuditScope() { open_audit_scope = outer_; }

bool AuditScope::is_open() { return open_audit_scope != nullptr; }

class AuditedSession final : public Session {
  public:
    AuditedSession(std::unique_ptr<Session> inner, DatabaseConfig database)
        : inner_(std::move(inner)), database_(std::move(database)) {}

    Dialect dialect() const override { return inner_->dialect(); }
    bool sees_all_locks() const override { return inner_->sees_all_locks(); }
    bool connected() const override { return inner_->connected(); }
    void set_deadline(Deadline deadline) override { inner_->set_deadline(deadline); }
    SessionResult<Answer> run_raw(std::string_view sql) override { return inner_->run_raw(sql); }

    SessionResult<void> connect() override {
        has_entry_ = false;
        return inner_->connect();
    }

    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        if (!statement.writes || !owes_entry()) return inner_->run(statement, arguments);
        const BoundStatement step{&statement, {arguments.begin(), arguments.end()}};
        auto answer = Session::run_together({&step, 1});
        // The caller knows of no transaction, and a failed commit may have left one open.
        if (!answer) rollback();
        return answer;
    }

    // The base class implements these two with begin(), run() and commit().
    SessionResult<Answer> run_together(std::span<const BoundStatement> steps) override {
        return owes_entry() ? Session::run_together(steps) : inner_->run_together(steps);
    }
    SessionResult<Answer> begin_with(std::span<const BoundStatement> steps) override {
        return owes_entry() ? Session::begin_with(steps) : inner_->begin_with(steps);
    }

    /// The entry comes first, so that its rejection rolls back nothing else.
    SessionResult<void> begin() override {
        if (auto begun = inner_->begin(); !begun || !owes_entry()) return begun;
        open_audit_scope->has_begun_ = true;
        const BoundStatement record = opening_record(open_audit_scope->entry_);
        const auto added = inner_->run(*record.statement, record.arguments);
        has_entry_ = added.has_value();
        if (added) return {};
        inner_->rollback();
        if (!connected()) return std::unexpected(added.error());
        open_audit_scope->is_settled_ = true;
        return inner_->begin();
    }

    SessionResult<void> commit() override { return after_commit(inner_->commit()); }
    SessionResult<void> commit_with(std::span<const BoundStatement> steps) override {
        return after_commit(inner_->commit_with(steps));
    }

    void rollback() override {
        has_entry_ = false;
        inner_->rollback();
    }

  private:
    bool owes_entry() const {
        if (!AuditScope::is_open() || open_audit_scope->is_settled_ || has_entry_) return false;
        const DatabaseConfig& trail = open_audit_scope->trail_;
        return trail.type == database_.type && trail.name == database_.name &&
               trail.host == database_.host && trail.port == database_.port;
    }

    SessionResult<void> after_commit(SessionResult<void> done) {
        if (std::exchange(has_entry_, false) && done) open_audit_scope->is_settled_ = true;
        return done;
    }

    const std::unique_ptr<Session> inner_;
    const DatabaseConfig database_;
    bool has_entry_ = false;  ///< in the open transaction
};

std::unique_ptr<Session> audited_session(std::unique_ptr<Session> inner,
                                         const DatabaseConfig& database) {
    return std::make_unique<AuditedSession>(std::move(inner), database);
}

}  // namespace leasehold
