#pragma once
// config-get shows a cluster as a pair with backups, because tools such as Stork know nothing else.
// It marks each map that it adds or changes for them. The loader takes these changes back, so that
// the answer of config-get can be edited and sent back, or saved as a file.

#include <string_view>

#include "config/document/tree.h"

namespace leasehold {

/// A key in the user-context of a hook library, a database or a peer. Its value is kAddedForTools,
/// or the role that a peer has in the configuration while it is shown as a backup.
inline constexpr std::string_view kToolViewKey = "shown-for-tools";
inline constexpr std::string_view kAddedForTools = "added";
/// Precedes the url of a peer that is shown as a backup. A loader that does not know the mark, or a
/// copy that has lost it, then fails instead of demoting that peer.
inline constexpr std::string_view kToolViewScheme = "gossip+";

/// A key in config-control, whose value is the hash of the configuration that was shown.
inline constexpr std::string_view kSectionHashKey = "shown-hash";

/// Removes the entries that were added, and gives peers their roles and urls back.
void undo_tool_view(ConfigNode& root, ConfigProblems& problems);

}  // namespace leasehold
