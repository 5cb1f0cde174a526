#pragma once
// The advisory locks by which PostgreSQL's writers of new leases wait for each other.

#include <span>
#include <vector>

#include "domain/exchange.h"
#include "store/session.h"

namespace leasehold {

/// Locks and overlap checks take claims in this form.
std::vector<const Claim*> pointers_to(const std::vector<Claim>& claims);

/// PostgreSQL cannot see uncommitted rows, so a transaction locks the address blocks that contain
/// its new leases. The lock is shared if the lease covers part of the block, and exclusive if it
/// covers all of it. Blocks have prefix lengths 8, 16, ... 64, and a prefix of another length
/// counts as the block that contains it. Owners are locked too. Otherwise two frontends that serve
/// one client at the same time would violate the unique key, and the server would log an error.
BoundStatement lock_blocks_and_owners(std::span<const Claim* const> claims);

}  // namespace leasehold
