#pragma once
// Derives the events of one transaction of CommitWriter. The transaction first locks and reads the
// batch's rows, and this class compares them with the rows that it leaves. Belongs to the session's
// thread.

#include <span>
#include <vector>

#include "store/events/sql_outbox.h"
#include "store/lease_table/commit_strategy.h"
#include "store/lease_table/lease_row.h"

namespace leasehold {

class BatchEvents {
  public:
    /// The session and the outbox outlive this object.
    BatchEvents(Session& session, SqlOutbox& outbox) : session_(session), outbox_(outbox) {}

    /// The statement that must precede the transaction's writes. It points into `batch`.
    static BoundStatement lock_statement(std::span<const Pending> batch);
    /// Starts a transaction's events with the answer to that statement.
    SessionResult<void> start(Answer locked);
    /// Runs kClaim. An address without a row cannot be locked, so another writer may insert one
    /// first. If the claim takes over such a row, it fails with Retry; the next attempt reads it.
    SessionResult<Answer> claim(std::span<const ClaimRow> rows,
                                std::span<const Argument> arguments);
    /// Adds the events of the applied exchanges to the outbox.
    SessionResult<void> finish(std::span<const Pending> batch);

  private:
    bool took_unread_row(std::span<const ClaimRow> rows, const Answer& answer) const;
    SessionResult<LockedLeases> read_changed(std::span<const Pending> batch);

    Session& session_;
    SqlOutbox& outbox_;
    LockedLeases before_;
};

}  // namespace leasehold
