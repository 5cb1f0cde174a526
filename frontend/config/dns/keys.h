#pragma once
// Reads tsig-keys (RFC 8945). No message repeats a secret.

#include <map>
#include <optional>
#include <string>

#include "config/document/section.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {

using TsigKeys = std::map<std::string, TsigKey>;  ///< by canonical name

/// RFC 4648 §4, with padding. White space is ignored, as in Kea and BIND.
std::optional<Bytes> from_base64(std::string text);

/// `ddns` is the section DhcpDdns. A key with an error is listed too, so that the zones that name
/// it cause no further errors.
TsigKeys read_tsig_keys(const Section& ddns, const ReadFile& read_file);

}  // namespace leasehold
