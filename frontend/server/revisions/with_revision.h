#pragma once
// Lays a revision of the configuration database over a frontend's file, and compiles the result.
// Pure functions.

#include "config/objects/check_change.h"
#include "store/revisions/history.h"

namespace leasehold {

/// The configuration of a file that has config-control, with no objects laid over it yet.
Configs without_revision(Configs file, bool file_is_edited);

/// `base`, which has Configs::merged_from, with the objects of `state` instead of its own. The
/// result shares the process settings with `base`, and the rules of each family whose objects are
/// unchanged. If that holds for both, nothing is compiled, and it shares Configs::written too.
Result<LoadedConfig> with_revision(const Configs& base, const StatePtr& state,
                                   const CompileTree& compile);

/// The objects of the file that have no effect, because the database has other values for them.
std::vector<ObjectKey> overridden_in_file(const Configs& configs);

}  // namespace leasehold
