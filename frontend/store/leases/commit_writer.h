#pragma once
// Makes one attempt to write a batch, by the strategy that commit_strategy.h chooses. It returns
// every error to SqlCommit, which decides how to recover. Belongs to the session's thread.

#include <optional>
#include <span>
#include <vector>

#include "store/lease_table/commit_strategy.h"
#include "store/lease_table/lease_row.h"
#include "store/leases/batch_events.h"
#include "store/session.h"
#include "store/store_options.h"

namespace leasehold {

class OverlapGuard;
class SqlFailoverGate;

class CommitWriter {
  public:
    /// The arguments outlive this object. `gate` is that of the session, or nullptr.
    CommitWriter(Session& session, const StoreOptions& options, SqlOutbox& outbox,
                 SqlFailoverGate* gate);

    /// Writes `batch`, which is not empty, and sets its outcomes. After an error, `batch` holds the
    /// exchanges that must be tried again: a fast path may have committed the others.
    SessionResult<void> write(std::vector<Pending>& batch);

  private:
    // The fast paths remove the exchanges that they commit from `batch`. They return false if the
    // database did not grant every claim that they sent.
    SessionResult<bool> claim_ipv6(std::vector<Pending>& batch, WriteKind kind, bool only_renewals);
    SessionResult<bool> claim_all_or_nothing(std::vector<Pending>& batch, WriteKind kind);
    SessionResult<void> read_back(std::span<const Pending> batch, std::span<const ClaimRow> rows,
                                  std::size_t affected);

    SessionResult<void> write_offers_with_owner_locks(std::vector<Pending>& batch);
    SessionResult<void> write_in_pipeline(std::vector<Pending>& batch);
    SessionResult<void> write_in_transaction(std::vector<Pending> batch, bool check_overlaps);
    SessionResult<void> begin(std::span<const Pending> batch, OverlapGuard& guard);
    SessionResult<void> commit(std::span<const Pending> batch, OverlapGuard& guard);
    SessionResult<bool> run_statements(std::vector<Pending>& batch);
    SessionResult<bool> check_new_leases(std::vector<Pending>& batch, OverlapGuard& guard);
    bool remember_ended(std::vector<Lease> ended, std::vector<Pending>& batch);
    SessionResult<void> record_changes(std::span<const Pending> batch);
    SessionResult<void> record_claims(std::span<const Pending> batch);

    Session& session_;
    const StoreOptions& options_;
    SqlOutbox& outbox_;
    SqlFailoverGate* const gate_;
    /// A failover may undo the end of a lease for this long. 0: no repair follows a failover.
    const Duration lately_;
    std::optional<BatchEvents> events_;  ///< set while the batch may make wanted events
    const Duration skew_margin_;
    bool allow_fast_path_ = true;  ///< until one fails
};

}  // namespace leasehold
