#pragma once
// leasehold-admin backup: copies one snapshot of a database into a file (backup_file.h), while
// frontends keep serving. An earlier file stays until the new one is complete.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

/// A folder keeps this many backups of each database.
inline constexpr std::size_t kBackupsKept = 7;

int backup_command(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
