#pragma once
// Lists this host's network interfaces for the command interface-list. The interfaces to serve are
// read by interfaces.h.

#include <vector>

#include "base/result.h"
#include "control/controlled_frontend.h"

namespace leasehold {

/// In the system's order. The caller fills in `in_use`.
Result<std::vector<HostInterface>> host_interfaces();

}  // namespace leasehold
