#pragma once
// The subnets of a configuration with config-control, which are mostly in the database.

#include <ostream>

#include "admin/command/options.h"
#include "admin/import/subnet_plan.h"

namespace leasehold {

/// What to do if the file's config-control names another database than the command does.
enum class OtherConfigDatabase : std::uint8_t { Warn, Refuse };

/// The plan for the file of --config. Under config-control it also has the database's subnets, for
/// all server tags.
Result<SubnetPlan> plan_with_stored_subnets(const AdminOptions& options, const ReadFile& read_file,
                                            OtherConfigDatabase other, std::ostream& out);

}  // namespace leasehold
