#pragma once
// Finds what the sender of config-set has changed, under config-control. The document is usually an
// edited answer of config-get, so a value counts as changed only if it differs both from the one
// that was written and from the one that config-get shows. Defaults thus never reach the database.

#include <optional>

#include "config/objects/draft.h"
#include "config/objects/merge.h"
#include "control/envelope.h"
#include "domain/configs.h"

namespace leasehold {

struct SentChanges {
    std::optional<ConfigTree> file;  ///< replaces MergedFrom::file; nullopt: that is unchanged
    ConfigObjects objects;           ///< with the keys of objects_for()
};

/// `shown` is config-get's document for all of `served`, and `sent` is the command's document after
/// loading. Fails for the changes that only an edit of the file can make.
Result<SentChanges> find_sent_changes(const Configs& served, const Json& shown,
                                      const Configs& sent);

/// Applies SentChanges::objects for a frontend with these tags. An object keeps its tags. A new one
/// is for all servers, except that a subnet gets the tags of its shared network.
Result<void> store_sent_changes(Draft& draft, const ConfigObjects& changes, const FamilyTags& tags);

}  // namespace leasehold
