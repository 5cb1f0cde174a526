#pragma once
// The commands about DNS updates that have a file of their own. They run on the store thread.

#include "control/command.h"

namespace leasehold {

CommandAnswer dns_status(const CommandContext& context);
CommandAnswer dns_repair(const CommandContext& context);

}  // namespace leasehold
