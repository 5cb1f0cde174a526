#pragma once
// The reader of Kea's library `limits`, whose settings are in the user-context of classes and
// subnets.

#include "config/document/section.h"
#include "domain/config.h"

namespace leasehold {

/// Fills Config::limits. If hooks-libraries lacks the library, it only notes that any limits have
/// no effect. Call it after the classes are read.
void read_limits(const Section& dhcp, Config& config);

}  // namespace leasehold
