#pragma once
// Checks that new IPv6 leases overlap no stored lease (domain/overlap.h), in the transaction that
// writes them. A renewal is not checked, and any commit may take arbitrarily long.
//
// A new lease against a renewal: a lease that looks expired may have an uncommitted renewal. It
// therefore blocks new leases until it is marked as reclaimed, and the new lease's transaction sets
// that mark itself. If the renewal has locked the row, marking fails and the new lease is refused.
// Otherwise the renewal finds the mark, and is checked as a new lease. On Galera, one of the two
// writers of the row is aborted.
//
// Two new leases: one waits for the other's lock. Galera nodes do not see each other's locks, but
// they all commit in the same order. On Galera a frontend therefore first announces its new leases
// in a separate commit, and withdraws the announcement in the commit that writes them. If two
// leases overlap, the later writer finds the other's announcement or its lease. Any frontend may
// withdraw an announcement that is several seconds old, since its author may be dead. The author's
// commit then fails.

#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "domain/exchange.h"
#include "store/leases/announcement.h"
#include "store/session.h"

namespace leasehold {

class SqlOutbox;

/// PostgreSQL: locks and claims in one round trip. Writes nothing if a stored lease might overlap
/// any claim, or did so `lately` (OverlapGuard::watch_ended). The arguments and the answer are
/// those of kClaim. With `leave_open`, the caller must end the transaction.
SessionResult<Answer> claim_unless_overlapping(Session& session, std::vector<Argument> arguments,
                                               std::span<const Claim* const> claims,
                                               Duration lately, bool leave_open);

/// PostgreSQL: runs kClaim for IPv4 offers, in a transaction that first locks their owners, because
/// several frontends may offer one client different addresses at the same time.
SessionResult<Answer> claim_offers(Session& session, std::vector<Argument> arguments,
                                   std::span<const Claim* const> offers);

/// Overlaps to ignore, as pairs of a claim's address and a stored lease's address.
using AllowedOverlaps = std::set<std::pair<Ip, Ip>>;

/// Begins, checks and commits transactions that write new IPv6 leases, one at a time.
class OverlapGuard {
  public:
    /// `write_id` must be unique; it tags announcements and reclaimed rows. For `recorded_as`, see
    /// StoreOptions. `outbox`, if given, gets the events of the reclaimed rows. It and the session
    /// outlive this object.
    OverlapGuard(Session& session, Duration skew_margin, std::uint64_t write_id,
                 std::optional<std::string> recorded_as = std::nullopt,
                 SqlOutbox* outbox = nullptr);

    /// Announces the claims that is_announced() queued, and begins a transaction. `expected` lists
    /// the claims that are probably new. PostgreSQL locks their address blocks before any row, so
    /// that writers do not deadlock. After an error no transaction is open.
    SessionResult<void> begin(std::span<const Claim* const> expected);
    /// As begin(), and then runs `first`, where it can in the same round trip. Returns its answer.
    SessionResult<Answer> begin_with(std::span<const Claim* const> expected,
                                     std::optional<BoundStatement> first);
    /// Returns false if some claims have not been announced to the other Galera nodes, and queues
    /// them. The caller must then roll back and call begin() again. Always true without Galera.
    bool is_announced(std::span<const Claim* const> claims);
    /// Returns the addresses of the new claims that overlap a lease and must be rolled back. Fails
    /// with Retry if another node has announced an overlapping lease and is expected to yield.
    SessionResult<std::set<Ip>> find_overlapping(std::span<const Claim* const> claims,
                                                 const AllowedOverlaps& allowed = {});
    /// Makes find_ended() look back this far. Without it, that function finds nothing.
    void watch_ended(Duration lately) { lately_ = lately; }
    /// Returns the rows that overlap the claims, and were ended lately, even by this transaction.
    /// Call it after find_overlapping() has accepted the claims. It sends a statement only if that
    /// function has met such a row.
    SessionResult<std::vector<Lease>> find_ended(std::span<const Claim* const> claims);
    /// Withdraws the announcement, runs `last`, and commits the transaction.
    SessionResult<void> commit(std::span<const BoundStatement> last = {}) {
        return announcement_.commit(last);
    }

  private:
    SessionResult<std::set<Ip>> find_announced(std::span<const Claim* const> claims);
    SessionResult<std::set<Ip>> find_leased(std::span<const Claim* const> claims,
                                            const AllowedOverlaps& allowed);
    SessionResult<std::size_t> reclaim_expired(const std::set<Ip>& expired);

    Session& session_;
    const Duration skew_margin_;
    const std::uint64_t write_id_;
    const std::optional<std::string> recorded_as_;
    SqlOutbox* const outbox_;
    Announcement announcement_;
    std::set<Ip> locked_;  ///< the claims whose blocks begin() has locked
    Duration lately_{};
    bool has_met_ended_ = false;
};

}  // namespace leasehold
