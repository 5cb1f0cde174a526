#pragma once
// A configuration's tree written as Kea's JSON, for whoever asks what a frontend serves by.

#include <string>

#include "codec/family.h"
#include "config/document/tree.h"

namespace leasehold {

/// `text` between quotes, as JSON has it.
std::string json_quoted(std::string_view text);

/// The map under "Dhcp4" (or "Dhcp6") of `root`, as {"Dhcp4": …}: one line, keywords sorted, every
/// value of the type that its keyword wants. Files that say the same, in YAML or JSON, give the
/// same text.
std::string json_document(const ConfigNode& root, Family family);

/// Config::agent_document, in the same form.
std::string json_agent(const ConfigNode& root);

}  // namespace leasehold
