#pragma once
// The DUID by which DHCPv6 clients know the cluster (store/registry/server_duid.h).

#include "admin/migrate/migration.h"

namespace leasehold {

/// Makes one if there is none. The caller holds the migration lock: two operators at once make one
/// DUID.
Result<void> ensure_server_duid(Session& session, const Progress& progress);

}  // namespace leasehold
