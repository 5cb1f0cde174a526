#pragma once
// Finds the section DhcpDdns, in the configuration itself or in the file that dhcp-ddns/config-file
// names, and checks that it fits Dhcp4 and Dhcp6.

#include <optional>
#include <string>
#include <vector>

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

struct DnsSection {
    /// nullopt: there is no such section, or it is empty.
    std::optional<DnsSettings> settings = {};
    /// The config-file, and the files that it includes or names.
    std::vector<std::string> files = {};
};

/// `file` is the top level of the tree. `may_read` is ConfigTree::may_read.
DnsSection read_dns_section(const Section& file, bool json, const ReadFile& read_file,
                            const FileCheck& may_read);

}  // namespace leasehold
