#pragma once
// Writes the file of lease4-write and lease6-write. As in Kea 3, it is in the data folder and
// nowhere else. It replaces only a lease file of the same family. Used by the thread of the store.

#include <string>

#include "config/load.h"
#include "control/controlled_frontend.h"

namespace leasehold {

/// Returns the file's full name. A reader finds all of the old file or all of the new one, also
/// after a power cut. Error: why nothing has changed.
Result<std::string> replace_lease_file(const LeaseFile& file, const ProcessSettings& process,
                                       const Environment& environment);

}  // namespace leasehold
