#pragma once
// Writes a normalised tree as JSON or YAML for people and for git. Equal trees give equal texts:
// each map begins with the keys that identify it, and has its other keys in a fixed order.

#include <string>

#include "config/document/tree.h"

namespace leasehold {

std::string json_document(const ConfigNode& root);
std::string yaml_document(const ConfigNode& root);

}  // namespace leasehold
