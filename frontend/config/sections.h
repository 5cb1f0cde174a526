#pragma once
// Compiles the sections Dhcp4 and Dhcp6 into the rules of each family and the settings of the
// process, by calling the readers (readers.h) in the order in which they depend on each other.

#include "config/document/section.h"
#include "config/load.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

/// `file` is the top level of the tree, and has the list of problems. The result lacks
/// Configs::written, and is meaningless if there are errors.
Configs compile_sections(const Section& file, bool json, const LoadContext& context,
                         std::optional<DnsSettings> dns);

/// Copies each process setting that only one section has into the other. Either section, as
/// config-get shows it, then loads alone with the same meaning.
void complete_sections(ConfigNode& root);

}  // namespace leasehold
