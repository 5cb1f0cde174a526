#pragma once
// Handles SIGHUP while a frontend still waits for an address or its database. It serves no client
// yet, so it can apply any change of its file by re-executing itself under the same process id.

#include "server/observer/observer_log.h"
#include "server/startup.h"

namespace leasehold {

/// Re-executes this program with `arguments` (argv) if the configuration is valid. Otherwise, or if
/// exec fails, it logs the reason and returns.
void start_afresh(char** arguments, const ConfigSource& source, const Log& log);

}  // namespace leasehold
