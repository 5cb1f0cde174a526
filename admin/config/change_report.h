#pragma once
// Describes changes to the configuration's objects for people: a line for each object, and one for
// each of its settings that differs. It hides secrets, and escapes what a terminal might obey.

#include <ostream>
#include <string>
#include <vector>

#include "config/objects/object.h"

namespace leasehold {

/// A user's text as one safe line.
std::string safe_line(std::string_view text);

/// "2 added, 1 changed, 0 deleted".
std::string summary_of_changes(const ConfigObjects& before, const ConfigObjects& changes);

enum class ChangeDetail : std::uint8_t {
    Brief,  ///< only changed objects show their settings
    Full,   ///< added and deleted objects do too
};
void print_changes(const ConfigObjects& before, const ConfigObjects& changes, ChangeDetail detail,
                   std::ostream& out);

/// The paths of the settings in a user-context whose names suggest a secret, and that `after` adds
/// or changes. `before` may be nullptr.
std::vector<std::string> new_secrets(const ObjectKey& key, const ObjectPtr& before,
                                     const ObjectPtr& after);

}  // namespace leasehold
