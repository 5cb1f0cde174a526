#pragma once
// config-set under config-control: changes to the file's part stay on this frontend, and the others
// become one revision. Runs on the config thread.

#include "control/command.h"

namespace leasehold {

/// `tree` is the command's whole configuration, and `shown` config-get's document for all families.
/// An answer without error has the revision in its arguments, but no text. After an error nothing
/// has changed, unless the text says so. `dry_run` changes nothing.
CommandAnswer set_shared_config(const CommandContext& context, ConfigTree tree, const Json& shown,
                                bool dry_run);

}  // namespace leasehold
