#pragma once
// How full each pool is, as the pages for monitors show it: sizes by the configuration, leases by
// the database's counts.

#include <string>
#include <vector>

#include "control/controlled_frontend.h"
#include "store/lease_counts.h"

namespace leasehold {

/// Pools of a subnet with the same pool-id are one, as the database counts them. What is leased
/// outside of all pools (kOutsidePools) stands behind them, without a size.
struct PoolLevel {
    CountedPool pool;
    std::string subnet;  ///< "192.0.2.0/24"
    std::string range;   ///< "192.0.2.10-192.0.2.99" or "192.0.2.0/25": of the first of them
    double size = 0;
    LeaseCount leases;
};

struct PoolLevels {
    std::vector<PoolLevel> pools;  ///< those of a kind in a subnet stand together
    bool counted = false;          ///< false: the leases are not known yet
};

PoolLevels pool_levels(const StatisticsTopic& frontend);

}  // namespace leasehold
