#pragma once
// Reads cluster.shared-addresses. An entry is written as for ip(8) and keepalived:
//
//   entry = address [ "/" length ] [ "dev" interface ] [ "via" gateway ]

#include <vector>

#include "config/document/section.h"
#include "domain/settings/cluster_settings.h"

namespace leasehold {

/// Reports each wrong entry to the section, and leaves it out. `cluster` has the gossip address.
std::vector<SharedAddress> read_shared_addresses(const Section& section,
                                                 const ClusterConfig& cluster);

}  // namespace leasehold
