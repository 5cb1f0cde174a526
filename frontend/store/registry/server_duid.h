#pragma once
// The DUID by which DHCPv6 clients know a cluster. Each database has one of its own, made once.

#include "base/bytes.h"
#include "base/result.h"

namespace leasehold {

/// A new one, of random octets: no other cluster has it, and it tells nothing of a host, since none
/// is the cluster. Error: the system has no generator.
Result<Bytes> new_server_duid();

}  // namespace leasehold
