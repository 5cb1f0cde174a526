#pragma once
// Chooses how a batch of lease writes is sent to an SQL database. Every strategy writes each
// exchange completely or not at all, and may be repeated with the same write_ids. A batch of
// nothing but extensions needs none unless it is recorded (sql_extension.h). Pure functions.

#include <cstdint>
#include <optional>
#include <span>

#include "domain/exchange.h"
#include "store/session.h"

namespace leasehold {

/// One exchange of a batch. `writes` is not empty; `outcome` receives the result.
struct Pending {
    const Writes* writes = nullptr;
    std::uint64_t write_id = 0;
    Outcome* outcome = nullptr;
    /// A hint: the exchange only renews live IPv6 leases.
    bool renews = false;
};

/// Each kind takes a statement of its own. A transaction runs them in this order.
enum class WriteKind : std::uint8_t { Change, Extension, Claim, Offer };

inline WriteKind write_kind(const Claim& claim) {
    if (claim.extends_from_age) return WriteKind::Extension;
    return claim.offers ? WriteKind::Offer : WriteKind::Claim;
}

struct BatchShape {
    /// The kind that all writes share; empty if the batch mixes kinds.
    std::optional<WriteKind> kind = std::nullopt;
    bool claims_ipv6 = false;  ///< other than by extensions
    bool has_offers = false;
    bool one_write_each = true;  ///< no exchange has several writes
    bool only_renewals = false;  ///< every exchange has Pending::renews
    /// The commit also writes events or slots, atomically with the leases.
    bool writes_other_rows = false;
    bool is_recorded = false;  ///< and likewise the history
    bool operator==(const BatchShape&) const = default;
};

/// `batch` is not empty.
BatchShape shape_of(std::span<const Pending> batch, bool writes_other_rows, bool is_recorded);

/// The first three are fast paths. They save round trips in the common case, and may leave
/// exchanges unwritten for one of the other strategies.
enum class CommitStrategy : std::uint8_t {
    /// PostgreSQL, IPv6 renewals: one UPDATE, which needs no overlap check because it only extends
    /// live leases, and those were checked when they were new.
    RenewIpv6,
    /// PostgreSQL, other IPv6 claims of one kind: locks the address blocks and claims in one round
    /// trip, which is safe because the claim writes nothing if any lease might overlap.
    ClaimIpv6,
    /// MySQL, IPv4 claims of one kind: one statement that fails as a whole unless it gets every
    /// row, so its success proves the outcome although MySQL has no RETURNING.
    ClaimAllOrNothing,
    /// One write per exchange, all of one kind, and no IPv6 claim: a single statement, which needs
    /// no transaction because it cannot leave an exchange half written.
    SingleStatement,
    /// SingleStatement for offers on PostgreSQL: locks the owners first, in the same round trip, so
    /// that frontends with offers for one client take turns and do not violate the unique key.
    OffersWithOwnerLocks,
    /// PostgreSQL, one write per exchange, and no IPv6 claim, offer, event or slot: the statements
    /// of all kinds and those of the history in one round trip, since no answer calls for a
    /// rollback. Like the fast paths, it is not tried again after an error.
    Pipeline,
    /// Any other batch without IPv6 claims: a transaction, which is rolled back and repeated
    /// without any exchange that got only some of its writes.
    Transaction,
    /// Any other batch with IPv6 claims: a Transaction that commits only after OverlapGuard has
    /// found that its new leases overlap no others.
    TransactionWithOverlapCheck,
};

CommitStrategy choose_strategy(Dialect dialect, const BatchShape& shape, bool allow_fast_path);

}  // namespace leasehold
