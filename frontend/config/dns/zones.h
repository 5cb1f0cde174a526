#pragma once
// Reads the content of a section DhcpDdns: its zones, with their servers and keys.

#include <functional>

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

/// `read_file` reads each secret-file. `add_gss` gives servers their GSS-TSIG once the zones are
/// read. The result is meaningless if there are errors.
DnsSettings read_dns_zones(const Section& ddns, const ReadFile& read_file,
                           const std::function<void(DnsSettings&)>& add_gss);

}  // namespace leasehold
