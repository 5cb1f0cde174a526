#pragma once
// The files that a configuration names which comes in by a command: whoever sends one may be on
// another host, and must not have this one read or write whatever he likes.

#include "base/result.h"
#include "control/envelope.h"

namespace leasehold {

/// Error: a file outside the folders of Kea and Leasehold, which the configuration in use does not
/// name for the same use, reading or writing. Says which, and under which keyword.
Result<void> check_named_files(const Json& document, const Json& in_use);

}  // namespace leasehold
