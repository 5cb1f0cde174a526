#pragma once
// The log's lines about a lease that the repair cannot restore.

#include <string>

#include "store/repair/restore_rule.h"

namespace leasehold {

std::string conflict_text(const RestoreConflict& conflict);
std::string refused_write_text(const Lease& row, const std::string& why);

}  // namespace leasehold
