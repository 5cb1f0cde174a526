#pragma once
// Reads the parameters of Kea's libddns_gss_tsig.so, and gives the zones' servers their entries.

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

/// `hook` is the library's entry of hooks-libraries, whose keywords have been checked. `read_file`
/// only tries the keytab, and may be empty. `settings` must have its zones.
void read_gss_tsig(const Section& hook, const ReadFile& read_file, DnsSettings& settings);

}  // namespace leasehold
