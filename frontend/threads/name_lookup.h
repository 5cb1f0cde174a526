#pragma once
// Looks up a host's name with the system's resolver, which may block for minutes. Thread-safe.

#include <string>
#include <vector>

#include "base/result.h"
#include "base/time.h"

namespace leasehold {

/// Numeric, in the order in which to try them. A link-local one ends with its "%interface".
using HostAddresses = std::vector<std::string>;

/// Blocks for as long as the resolver does. The error does not repeat the name.
Result<HostAddresses> look_up_name(const std::string& name);

/// For connecting: gives up after `patience`, and leaves out a family that this host lacks.
Result<HostAddresses> look_up_server(const std::string& name, Duration patience);

}  // namespace leasehold
