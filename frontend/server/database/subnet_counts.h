#pragma once
// Connects the lease counts with the limits of subnets that are too large for slots.

#include "server/database/served_family.h"
#include "store/lease_counts.h"

namespace leasehold {

/// Gives the family's PoolView the counts of those subnets. Thread-safe.
void publish_subnet_counts(const LeaseCounts& counts, const ServedFamily& family);

}  // namespace leasehold
