#pragma once
// Commits one batch of writes to an SQL database, and recovers from errors. CommitWriter makes each
// attempt, and CommitReconnector replaces a broken connection. If the database rejects the data or
// another writer collides with the batch, this class splits it, so that one exchange cannot fail
// the others. Belongs to the session's thread.

#include <set>
#include <span>

#include "store/session.h"
#include "store/sql/commit_reconnector.h"
#include "store/sql/commit_writer.h"
#include "store/store_options.h"

namespace leasehold {

class SqlCommit {
  public:
    /// The references outlive this object. `deadline` is the session's deadline.
    SqlCommit(Session& session, const StoreOptions& options, SqlOutbox& outbox,
              Session::Deadline deadline);

    /// Sets every outcome. After an error, it is unknown which writes were committed.
    Result<void> commit(std::span<const Pending> batch) { return commit(batch, kTriesMax); }

  private:
    /// A single exchange gets a Conflict after this many collisions with other writers.
    static constexpr unsigned kTriesMax = 4;

    Result<void> commit(std::span<const Pending> batch, unsigned tries_max);
    Result<void> commit_unlocked_first(std::span<const Pending> batch, const SessionError& error);
    Result<void> commit_halves(std::span<const Pending> batch, const SessionError& error);
    Result<void> commit_one_by_one(std::span<const Pending> batch, const SessionError& error);
    std::set<Bytes> locked_addresses(std::span<const Pending> batch);
    bool may_retry() const { return Session::Deadline::clock::now() < retry_deadline_; }

    Session& session_;
    CommitWriter writer_;
    CommitReconnector reconnector_;
    /// Collisions are retried only during the first half of the call's time. The second half is
    /// reserved for resolving a commit that is in doubt.
    Session::Deadline retry_deadline_;
    unsigned collisions_ = 0;
    bool retried_locked_rows_ = false;
};

}  // namespace leasehold
