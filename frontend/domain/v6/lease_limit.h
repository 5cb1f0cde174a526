#pragma once
// max-leases-per-client: how many leases one DUID may hold in a subnet or shared network. Pure.

#include <span>

#include "domain/pools/leases_seen.h"
#include "domain/v6/request6.h"

namespace leasehold {

/// The limit that applies to this message; 0: none.
std::uint32_t lease_limit(const Request6& request);

/// True if the client's leases must be counted in the database before the message is decided.
/// False for renewals, and for clients with so few leases that they stay below the limit even if
/// eight frontends each give them that many before hearing of the others.
bool may_reach_lease_limit(const Request6& request, std::span<const Grant> grants,
                           const LeasesSeen& seen);

/// Does this row of the client's DUID count? Reserved and ended leases do not.
bool counts_toward_lease_limit(const Request6& request, const Lease& row, DatabaseTime now);

/// After a count in the database: replaces what was seen of the client with these rows, so that its
/// ended leases cause no further count.
void correct_leases_seen(const Request6& request, std::span<const Lease> counted, LeasesSeen& seen);

}  // namespace leasehold
