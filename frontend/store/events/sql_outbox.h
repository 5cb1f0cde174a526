#pragma once
// Commits the events of one store call together with their leases, and then tells the listener.
// The events are inserted last, while the leases' rows are locked, so the ids of one address
// ascend. Belongs to the session's thread.
//
// If the database refuses the events (a missing right or table), the transaction is repeated
// without them, and OutboxFaults reports the loss: a subscriber never stops leases.
//
// After a commit in doubt, the repeat's locked rows show whether the first attempt was committed.
// If so, the outbox has its events already, and the listener gets them now. The listener misses
// them if other writers have changed all of those rows in between.

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "store/events/audience.h"
#include "store/session.h"

namespace leasehold {

/// An answer of kLockLeases or kLockExpired.
struct LockedLeases {
    DatabaseTime now;  ///< 0 if there are no rows
    std::map<Ip, Lease> rows;

    static SessionResult<LockedLeases> from(Answer answer);
    const Lease* find(const Ip& address) const;
};

class SqlOutbox {
  public:
    /// Runs the statements and commits, as Session::commit_with() does.
    using Commit = std::function<SessionResult<void>(std::span<const BoundStatement>)>;

    /// The session and the options outlive this object.
    SqlOutbox(Session& session, const StoreOptions& options, SubscriberList subscribers);

    const Audience& audience() const { return audience_; }
    /// True if any of these kinds is wanted for the family of any of the addresses.
    bool wants(LeaseEventKinds kinds, std::span<const Ip> addresses) const;

    /// Call it for each transaction, before the following functions.
    void start_transaction() { open_ = {}; }
    /// Looks for the rows of commits in doubt. The transaction must not have written them yet.
    void resolve_doubts(const LockedLeases& before);
    /// Adds the events of one address. `after` is its row as this transaction leaves it.
    void add(std::vector<LeaseEvent> events, const Lease& after);
    /// Makes commit() set the end of this row back to the one in `row`.
    void restore_end(const Lease& row) { open_.restored.push_back(row); }
    /// Runs kReclaimMark and adds its events. Returns how many rows it marked.
    SessionResult<std::size_t> reclaim(std::span<const Ip> addresses, Duration skew_margin,
                                       std::uint64_t write_id);
    /// Runs kMove with these arguments and adds its events. Returns how many rows it moved.
    SessionResult<std::size_t> move(std::span<const Argument> arguments, std::uint64_t event_id);
    /// Inserts the events and commits. After an error no transaction is open.
    SessionResult<void> commit(const Commit& commit);

    /// Begins a transaction, runs `work` in it, and commits.
    SessionResult<std::size_t> in_transaction(
        const std::function<SessionResult<std::size_t>()>& work);
    /// Call it when the store call has succeeded, in case its last repeat had nothing to commit.
    void tell_resolved();

  private:
    /// Identifies one version of a row.
    struct Version {
        Ip address;
        std::uint64_t write_id = 0;
        std::uint32_t subnet_id = 0;
        DatabaseTime expires_at;
    };
    struct Transaction {
        std::vector<LeaseEvent> events;
        std::vector<Version> written;
        std::vector<Lease> restored;
    };

    SessionResult<LockedLeases> lock(const Statement& statement,
                                     std::span<const Argument> arguments);

    Session& session_;
    const StoreOptions& options_;
    const Audience audience_;
    Transaction open_;
    std::vector<Transaction> in_doubt_;
    std::vector<std::vector<LeaseEvent>> resolved_;  ///< committed, but not told to the listener
    std::uint64_t doubts_ = 0;
    std::optional<std::string> refusal_;  ///< why this call inserts no events
};

}  // namespace leasehold
