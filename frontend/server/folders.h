#pragma once
// Creates the folders for a frontend's leases, logs and control sockets, which a fresh machine
// lacks.

#include <string>
#include <vector>

#include "base/result.h"
#include "config/load.h"
#include "domain/configs.h"

namespace leasehold {

/// Creates the missing folders of the log files. Call it before the log is opened.
Result<void> make_log_folders(const ProcessSettings& process);

/// Creates all missing folders, for this user and its group only, because the files hold names and
/// hardware addresses. An error names the folder and the remedy.
Result<void> make_folders(const ProcessSettings& process);

/// An error for each folder that no user could create. It ignores permissions, since the frontend
/// may run as another user, and changes nothing.
std::vector<std::string> impossible_folders(const ProcessSettings& process);

/// For HostFacts. Both change nothing.
OutputPlace output_place_at(const std::string& path);
bool is_listened_at(const std::string& path);

/// `host` for a configuration that came by a command. That keeps the logs and sockets which
/// `running` has in the start folder, but gets no new ones there: it could name any file.
HostFacts facts_for_command(HostFacts host, const Configs& running);

}  // namespace leasehold
