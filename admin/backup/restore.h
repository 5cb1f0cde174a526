#pragma once
// leasehold-admin restore: checks a backup, prepares the database, and loads the one into the other
// (table_restore.h).

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int restore_command(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
