#pragma once
// Writes a batch of extensions (Claim::extends_from_age) with one UPDATE. It needs no check for
// overlaps, because it only prolongs live leases, and those were checked when they were new.

#include <span>

#include "store/lease_table/commit_strategy.h"
#include "store/session.h"

namespace leasehold {

/// An IPv6 lease that ends within this time is not extended, and its claim takes the same locks as
/// a new lease. Frontends of older releases do not reclaim expired leases before they overlap them
/// (sql_overlap.h), so only these locks make them wait for the renewal's commit.
inline constexpr Duration kEndsSoon = seconds(30);

/// Sets every outcome. After an error it may be repeated with the same write_ids.
SessionResult<void> write_extensions(Session& session, std::span<const Pending> batch);

}  // namespace leasehold
