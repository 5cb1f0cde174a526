#pragma once
// Loads the file of --config as a frontend would, for commands that need more than its subnets.

#include <ostream>

#include "admin/command/options.h"
#include "domain/configs.h"

namespace leasehold {

/// Under config-control it includes the database's objects.
Result<Configs> load_whole_config(const AdminOptions& options, std::ostream& out);

}  // namespace leasehold
