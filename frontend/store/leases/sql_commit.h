#pragma once
// Commits one batch of writes to an SQL database, and recovers from errors. CommitWriter makes each
// attempt, and CommitReconnector replaces a broken connection. If the database rejects the data or
// another writer collides with the batch, this class splits it, so that one exchange cannot fail
// the others. Once the frontend has met a lock that lasts, it sets locked exchanges aside without
// waiting for them. Belongs to the session's thread.

#include <optional>
#include <span>
#include <vector>

#include "store/leases/commit_reconnector.h"
#include "store/leases/commit_writer.h"
#include "store/obstacles/lock_search.h"
#include "store/session.h"
#include "store/store_options.h"

namespace leasehold {

class SqlCommit {
  public:
    /// The first arguments are those of CommitWriter. `deadline` is the session's deadline.
    SqlCommit(Session& session, const StoreOptions& options, SqlOutbox& outbox,
              SqlFailoverGate* gate, Session::Deadline deadline);

    /// Sets every outcome. After an error, it is unknown which writes were committed.
    Result<void> commit(std::span<const Pending> batch);

  private:
    /// A single exchange gets a Conflict after this many collisions with other writers.
    static constexpr unsigned kTriesMax = 4;

    Result<void> commit(std::span<const Pending> batch, unsigned tries_max);
    Result<void> commit_unlocked_first(std::span<const Pending> batch, const SessionError& error);
    Result<void> commit_halves(std::span<const Pending> batch, const SessionError& error);
    Result<void> commit_one_by_one(std::span<const Pending> batch, const SessionError& error);
    void note(const SessionError& error);
    bool waits_for_retry(const SessionError& error);
    void give_up(std::span<const Pending> batch, const SessionError& error);
    void set_locked_aside(std::vector<Pending>& batch);
    std::set<Ip> locked_addresses(std::span<const Pending> batch);
    bool may_retry() const { return Session::Deadline::clock::now() < retry_deadline_; }

    Session& session_;
    Obstacles* obstacles_;  ///< may be nullptr
    CommitWriter writer_;
    CommitReconnector reconnector_;
    /// Collisions are retried only during the first half of the call's time. The second half is
    /// reserved for resolving a commit that is in doubt.
    Session::Deadline retry_deadline_;
    Session::Deadline patience_ends_;      ///< see waits_for_retry()
    std::optional<NoLockWaits> no_waits_;  ///< set once a lasting lock is expected
    unsigned collisions_ = 0;
    bool retried_locked_rows_ = false;
};

}  // namespace leasehold
