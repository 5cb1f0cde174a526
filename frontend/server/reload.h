#pragma once
// Replaces the configuration of a running frontend, after SIGHUP or a command. Either all of the
// new configuration takes effect, or none of it and the log says why.

#include <string>
#include <vector>

#include "config/document/tree.h"
#include "server/startup.h"

namespace leasehold {

/// The changed keywords that are read only at the start, such as "Dhcp4/lease-database". "Dhcp6"
/// means that the section was added or removed.
std::vector<std::string> needs_restart(const Configs& running, const Configs& wanted);

/// Loads the file again, and checks that the running frontend can switch to it. Each error is also
/// logged. `given_name` is --name. `file` is set if the caller has just loaded it.
Result<Configs> read_again(const ConfigSource& source, const Configs& running,
                           const std::string& given_name, const Log& log,
                           const LoadedConfig* file = nullptr);
/// The same for a tree from a command.
Result<Configs> read_sent_tree(ConfigTree tree, const ConfigSource& source, const Configs& running,
                               const std::string& given_name, const Log& log);

/// config-test. Fails if the tree is invalid. Otherwise returns why read_sent_tree() would refuse
/// it all the same, or an empty string.
Result<std::string> test_sent_tree(ConfigTree tree, const ConfigSource& source,
                                   const Configs& running);

/// Writes the last line of a failed reload.
void log_reload_failed(const ConfigSource& source, const Log& log);

}  // namespace leasehold
