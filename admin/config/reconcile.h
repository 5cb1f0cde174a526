#pragma once
// Edits the stored objects so that they equal those of an import. It protects what the import does
// not own: the objects of other tags, and the reservations that commands have written.

#include <functional>
#include <string>
#include <vector>

#include "admin/config/wanted.h"
#include "config/objects/draft.h"

namespace leasehold {

struct ImportRules {
    std::string tag = std::string(kAllServers);  ///< for objects without tags of their own
    bool prune = false;                          ///< --prune
    bool confirmed = false;                      ///< --yes
    bool confirms_deletions = false;             ///< every deletion needs --yes
    /// Did an import write this revision? Only then may an import delete its reservations.
    std::function<bool(std::uint64_t revision)> is_import = [](std::uint64_t) { return false; };
    /// The objects of the frontends' own file, which may define options.
    const ConfigObjects* frontend_file = nullptr;
};

struct ImportRemarks {
    std::vector<std::string> notes = {};
    /// Reasons not to write the draft. Each names the option that overrides it.
    std::vector<std::string> objections = {};
};

/// `before` is the draft's base. Fails if another tag has a different object under a wanted name.
Result<ImportRemarks> reconcile(Draft& draft, const ConfigObjects& before,
                                const WantedObjects& wanted, const ImportRules& rules);

}  // namespace leasehold
