#pragma once
// Writes the file of lease4-write and lease6-write. As in Kea 3, it must be in the data folder. It
// replaces only a lease file of the same family. Runs on the store thread.

#include <string>

#include "config/load.h"
#include "control/controlled_frontend.h"

namespace leasehold {

/// Replaces the file atomically, even across a power cut, and returns its full name. After an error
/// nothing has changed.
Result<std::string> replace_lease_file(const LeaseFile& file, const ProcessSettings& process,
                                       const Environment& environment);

}  // namespace leasehold
