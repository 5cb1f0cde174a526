#pragma once
// The review of a configuration file for `leasehold -t` and -T: its likely mistakes, and the live
// leases that it would not renew. It changes no database.

#include <string>
#include <vector>

#include "domain/configs.h"

namespace leasehold {

/// One line for each finding. Unless `on_this_host`, it asks a database server only if a
/// frontend listens at one of the file's unix sockets, because the file may be for another host.
std::vector<std::string> review_file(const Configs& configs, bool on_this_host);

}  // namespace leasehold
