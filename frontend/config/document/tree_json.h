#pragma once
// Converts between a configuration's tree and the JSON values that commands and answers carry.

#include <nlohmann/json.hpp>

#include "config/document/tree.h"

namespace leasehold {

/// Every node gets the given origin.
ConfigNode tree_of(const nlohmann::json& json, Origin origin = 0);
/// The tree must come from tree_of() or be normalised (normalise.h).
nlohmann::json json_of(const ConfigNode& node);

}  // namespace leasehold
