#pragma once
// The commands about DNS updates that have a file of their own. They run on the store thread.

#include "control/command.h"

namespace leasehold {

/// The error for a LeaseStore without dns().
inline constexpr const char* kNoDnsTables =
    "the lease database has no tables for DNS updates: run leasehold-admin db-upgrade";

CommandAnswer dns_status(const CommandContext& context);
CommandAnswer dns_repair(const CommandContext& context);

}  // namespace leasehold
