#include "store/lease_table/commit_strategy.h"

#include <algorithm>

namespace leasehold {

BatchShape shape_of(std::span<const Pending> batch, bool writes_other_rows, bool is_recorded) {
    const Writes& first = *batch.front().writes;
    BatchShape shape{
        .kind = first.claims.empty() ? WriteKind::Change : write_kind(first.claims.front()),
        .only_renewals = std::ranges::all_of(batch, &Pending::renews),
        .writes_other_rows = writes_other_rows,
        .is_recorded = is_recorded};
    for (const Pending& pending : batch) {
        const Writes& writes = *pending.writes;
        if (writes.changes.size() + writes.claims.size() > 1) shape.one_write_each = false;
        if (!writes.changes.empty() && shape.kind != WriteKind::Change) shape.kind.reset();
        for (const Claim& claim : writes.claims) {
            if (shape.kind != write_kind(claim)) shape.kind.reset();
            if (claim.lease.kind != LeaseKind::V4 && !claim.extends_from_age)
                shape.claims_ipv6 = true;
            if (claim.offers) shape.has_offers = true;
            if (claim.writes_slots()) shape.writes_other_rows = true;
        }
    }
    return shape;
}

CommitStrategy choose_strategy(Dialect dialect, const BatchShape& shape, bool allow_fast_path) {
    using enum CommitStrategy;
    const CommitStrategy general = shape.claims_ipv6 ? TransactionWithOverlapCheck : Transaction;
    if (shape.writes_other_rows) return general;
    if (shape.is_recorded || !shape.kind) {
        const bool is_simple = shape.one_write_each && !shape.claims_ipv6 && !shape.has_offers;
        return allow_fast_path && dialect == Dialect::Postgres && is_simple ? Pipeline : general;
    }

    if (allow_fast_path && shape.kind != WriteKind::Change) {
        if (dialect == Dialect::Postgres && shape.claims_ipv6) {
            return shape.only_renewals ? RenewIpv6 : ClaimIpv6;
        }
        if (dialect == Dialect::MySql && !shape.claims_ipv6) return ClaimAllOrNothing;
    }
    if (shape.claims_ipv6 || !shape.one_write_each) return general;
    if (dialect == Dialect::Postgres && shape.kind == WriteKind::Offer) return OffersWithOwnerLocks;
    return SingleStatement;
}

}  // namespace leasehold
