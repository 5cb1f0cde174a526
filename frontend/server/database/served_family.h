#pragma once
// The shared state of one DHCP family, for the threads that answer clients or maintain leases.

#include "server/database/shared_pool_view.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// The referenced objects must outlive this struct.
struct ServedFamily {
    const ConfigHolder& config;  ///< holds nullptr if the family is never served
    SharedPoolView& view;
    const ClusterHolder& cluster;
};

}  // namespace leasehold
