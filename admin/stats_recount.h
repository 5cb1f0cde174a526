#pragma once
// stats-recount: counts all leases again, and corrects the statistics that frontends show.

#include <ostream>

#include "admin/command/options.h"

namespace leasehold {

int stats_recount(const AdminOptions& options, std::ostream& out, std::ostream& error);

}  // namespace leasehold
