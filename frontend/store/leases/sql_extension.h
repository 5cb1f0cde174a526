#pragma once
// Writes a batch's extensions (Claim::extends_from_age) with one UPDATE. It needs no check for
// overlaps, because it only prolongs live leases, and those were checked when they were new.

#include <span>

#include "store/lease_table/commit_strategy.h"
#include "store/session.h"

namespace leasehold {

/// An IPv6 lease that ends within this time is not extended, and its claim takes the same locks as
/// a new lease. Frontends of older releases do not reclaim expired leases before they overlap them
/// (sql_overlap.h), so only these locks make them wait for the renewal's commit.
inline constexpr Duration kEndsSoon = seconds(30);

/// kExtend for the batch's extensions. Without any, it has no statement.
BoundStatement extension_statement(std::span<const Pending> batch, Dialect dialect);
/// Runs that statement, and returns the extended rows in every dialect.
SessionResult<Answer> run_extension(Session& session, BoundStatement extension);

}  // namespace leasehold
