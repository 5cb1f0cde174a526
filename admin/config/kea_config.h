#pragma once
// Reads Kea's configuration database (its "config backend") on PostgreSQL, MySQL or MariaDB, as
// objects with their server tags. It reads one consistent snapshot, and writes nothing.

#include "admin/config/wanted.h"
#include "store/session.h"

namespace leasehold {

/// The result has the families for which Kea's tables hold anything. `file` has the objects of the
/// frontends' file, which Kea's subnets may inherit from.
Result<WantedObjects> read_kea_config(Session& session, const ConfigObjects& file);

}  // namespace leasehold
