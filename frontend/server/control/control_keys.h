#pragma once
// Checks the keys of HTTPS control sockets without opening the sockets, as `leasehold -t` needs.

#include "base/result.h"
#include "domain/configs.h"

namespace leasehold {

/// Error: a key does not belong to its certificate. Files that cannot be read pass, because the
/// frontend may run as another user or on another host.
Result<void> check_control_keys(const ProcessSettings& process);

}  // namespace leasehold
