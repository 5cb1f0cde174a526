#pragma once
// Completes what gossip knows of the members with the table `frontend`. Gossip forgets the dead,
// and cannot tell them from frontends that only this one does not reach. A pure function.

#include "cluster/cluster_status.h"
#include "store/registry/frontend_registry.h"

namespace leasehold {

/// `table` was read `age` ago.
void add_registered_members(ClusterStatus& cluster, const Registered& table, Duration age);

}  // namespace leasehold
