#pragma once
// Checks that new IPv6 leases overlap no stored lease (domain/overlap.h), in the transaction that
// writes them. A renewal is not checked, and any commit may take arbitrarily long.
//
// A new lease against a renewal: a lease that looks expired may have a renewal on its way. So it is
// in the way until it is marked as reclaimed, which the new lease's transaction does itself. If the
// renewal has locked the row, the mark fails and the new lease is refused. Otherwise the renewal
// finds the mark, and is checked as a new lease. Galera aborts one of two writers of the row.
//
// Two new leases: one waits for the other's lock. The nodes of a Galera cluster do not see each
// other's locks, but all commit in one order. So a frontend there announces new leases first, by a
// commit of its own, and withdraws the announcement in the commit that has the leases. If two
// overlap, the later one finds the other's announcement or its lease. After some seconds it may
// withdraw the other's announcement, as that frontend may be dead. The other can then not commit.

#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "domain/exchange.h"
#include "store/session.h"

namespace leasehold {

/// PostgreSQL: claims in one round trip, or takes nothing if a lease may be in the way of any
/// claim. `arguments` and the answer: as of kClaim. `stays_open`: the caller ends the transaction.
SessionResult<Answer> claim_apart(Session& session, std::vector<Argument> arguments,
                                  std::span<const Claim* const> claims, bool stays_open);

/// PostgreSQL: kClaim for offers of IPv4, as a transaction that first locks their owners. Several
/// frontends may offer one client different addresses at once.
SessionResult<Answer> claim_offers(Session& session, std::vector<Argument> arguments,
                                   std::span<const Claim* const> offers);

/// Pairs of a claim's address and that of a lease which may overlap with it.
using AllowedOverlaps = std::set<std::pair<Ip, Ip>>;

/// Keeps the new leases of transactions apart from all others, one transaction at a time.
class OverlapGuard {
  public:
    /// `id` is a write_id that nothing else has. `recorded_as`: as in StoreOptions. The session
    /// outlives this.
    OverlapGuard(Session& session, Duration skew_margin, std::uint64_t id,
                 std::optional<std::string> recorded_as = std::nullopt);
    /// Withdraws what was announced and did not become leases.
    ~OverlapGuard();
    OverlapGuard(const OverlapGuard&) = delete;
    OverlapGuard& operator=(const OverlapGuard&) = delete;

    /// Announces what is_announced() missed, and begins a transaction. `expected`: the claims that
    /// are probably new. Their blocks are locked before any row, so that writers do not deadlock.
    /// After an error no transaction is open.
    SessionResult<void> begin(std::span<const Claim* const> expected);
    /// False: other nodes of a Galera cluster do not know of all these. The transaction must be
    /// rolled back, and begin again.
    bool is_announced(std::span<const Claim* const> fresh);
    /// The addresses of those claims that must not stand. Error Retry: another node is about to
    /// lease a part of them, and gives way.
    SessionResult<std::set<Ip>> find_overlapping(std::span<const Claim* const> fresh,
                                                 const AllowedOverlaps& allowed = {});
    /// Commits the transaction, and withdraws the announcement in it.
    SessionResult<void> commit();

  private:
    SessionResult<void> announce();
    SessionResult<std::size_t> withdraw(ByteView key);
    SessionResult<std::set<Ip>> find_announced(std::span<const Claim* const> fresh);
    SessionResult<std::set<Ip>> find_leased(std::span<const Claim* const> fresh,
                                            const AllowedOverlaps& allowed);
    SessionResult<std::size_t> revoke(const std::set<Ip>& expired);

    Session& session_;
    const Duration skew_margin_;
    const std::uint64_t id_;
    const std::optional<std::string> recorded_as_;
    Bytes key_;                  ///< by which the announcement is withdrawn
    std::set<Ip> held_;          ///< the claims whose blocks begin() has locked
    std::vector<Lease> coming_;  ///< to be announced
    std::set<Ip> told_;
};

}  // namespace leasehold
