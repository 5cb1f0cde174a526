#pragma once
// Makes the tree of a valid configuration independent of the format it was written in.

#include "config/document/tree.h"

namespace leasehold {

/// Gives every scalar the type that its keyword wants, in JSON's spelling. YAML's `name: 12`
/// becomes a quoted text, and `.5` becomes 0.5. Afterwards the tree obeys JSON's stricter rules, so
/// it can be combined with a command's arguments.
void normalise(ConfigNode& root);

}  // namespace leasehold
