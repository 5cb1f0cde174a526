#pragma once
// Reads the content of a section DhcpDdns: its zones, with their servers and keys.

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

/// `read_file` reads each secret-file. The result is meaningless if there are errors.
DnsSettings read_dns_zones(const Section& ddns, const ReadFile& read_file);

}  // namespace leasehold
