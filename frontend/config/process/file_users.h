#pragma once
// The users that a configuration names under `clients`. Such a user hides an account of the same
// name, because a socket checks only the file's password for it. Pure functions.

#include <string>

#include "config/document/tree.h"

namespace leasehold {

/// The entry of an authentication's `clients` that has this `user`, or nullptr.
const ConfigNode* find_user_of_file(const ConfigTree& tree, const std::string& name);

/// Why no account can have this name, and where the password of that user is changed.
std::string user_of_file_refusal(const ConfigTree& tree, const std::string& name);

}  // namespace leasehold
