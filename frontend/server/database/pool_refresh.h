#pragma once
// How the frontend's PoolView learns: from what the store said about an exchange, and by reading a
// whole pool before it is called exhausted. The view's lock is never held across a call to the
// store.

#include "server/database/shared_pool_view.h"
#include "store/lease_store.h"

namespace leasehold {

/// The answer to a question: its rows, and which candidates have none.
void learn(PoolView& view, const Question& question, const Facts& facts);
/// Applied writes: the rows claimed, and those changed as the facts of the grants had seen them.
void learn(PoolView& view, std::span<const Grant> grants, const Writes& writes,
           const Outcome& applied);

/// Tells each view of what has changed since the mark, a page at a time; returns the mark for the
/// next time.
Result<Mark> learn_changes(LeaseStore& store, std::span<SharedPoolView* const> views, Mark mark);
/// What others released or took in the last moments: of two frontends one may hear every RELEASE.
/// Reads a little further back than what is known, for writes that committed meanwhile.
Result<void> look_at_changes(LeaseStore& store, SharedPoolView& view);

/// Tells the view of the IPv6 leases around and inside those that the store has refused. Returns
/// true if a lease of another length is in the way of one of them.
Result<bool> learn_overlaps(LeaseStore& store, std::span<const Prefix> refused,
                            SharedPoolView& view);

/// Free addresses after which refresh_pools() stops: enough for a batch.
inline constexpr std::size_t kRefreshFreeEnough = 4 * kBatchMax;
/// And rows, roughly: the known clients behind it wait for so many, not for a whole /8.
inline constexpr std::size_t kRefreshRowsMax = 4000;

/// Reads the rows in the subnet's pools of this kind, ascending, and tells the view of them and of
/// the addresses without one, until it has seen kRefreshFreeEnough that anybody may claim, or
/// kRefreshRowsMax rows; the next search of the subnet goes on there. A larger pool that is full is
/// searched in parts.
Result<void> refresh_pools(LeaseStore& store, const Subnet& subnet, SharedPoolView& view,
                           LeaseKind kind = LeaseKind::V4);

}  // namespace leasehold
