#pragma once
// The command kea-views: a second schema (PostgreSQL) or database (MariaDB, MySQL) with read-only
// views that have the names, columns and types of Kea 3.0's tables. Frontends never read them.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int kea_views(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
