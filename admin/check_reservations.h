#pragma once
// The part of `check` that reads every reservation, and names the rows that frontends cannot use.

#include <vector>

#include "admin/check.h"

namespace leasehold {

/// Subnets are those of --config. Without it they are those that frontends have published, and
/// option_data is not checked, since it may rely on an option-def.
std::vector<CheckLine> check_reservations(const AdminOptions& options);

}  // namespace leasehold
