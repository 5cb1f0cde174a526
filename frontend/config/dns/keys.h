#pragma once
// Reads tsig-keys (RFC 8945). No message repeats a secret.

#include <map>
#include <string>

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

using TsigKeys = std::map<std::string, TsigKey>;  ///< by canonical name

/// `ddns` is the section DhcpDdns. A key with an error is listed too, so that the zones that name
/// it cause no further errors.
TsigKeys read_tsig_keys(const Section& ddns, const ReadFile& read_file);

}  // namespace leasehold
