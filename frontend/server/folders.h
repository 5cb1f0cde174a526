#pragma once
// The folders of the files that a frontend writes: leases, logs, control sockets. A fresh machine
// has none of them.

#include <string>
#include <vector>

#include "base/result.h"
#include "config/load.h"
#include "domain/config.h"
#include "domain/configs.h"

namespace leasehold {

/// Makes those of the log files that are missing: comes before the log is opened.
Result<void> make_log_folders(const Config& config);

/// Makes all that are missing, for this user and its group only, since leases, names and hardware
/// addresses are in them. Error: names the folder and says what to do.
Result<void> make_folders(const Config& config);

/// Those that nobody could make, each with the reason. Changes nothing; of what depends on the user
/// it says nothing, since the frontend may run as another one.
std::vector<std::string> impossible_folders(const Config& config);

/// For HostFacts. Both change nothing.
OutputPlace output_place_at(const std::string& path);
bool is_listened_at(const std::string& path);

/// `host` for a configuration that came by a command. That keeps the logs and sockets which
/// `running` has in the start folder, but gets no new ones there: it could name any file.
HostFacts facts_for_command(HostFacts host, const Configs& running);

}  // namespace leasehold
