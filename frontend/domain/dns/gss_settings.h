#pragma once
// The parameters of Kea's libddns_gss_tsig.so: how a frontend gets its GSS-TSIG keys (RFC 3645).

#include <cstdint>
#include <string>

#include "base/ip.h"
#include "base/time.h"

namespace leasehold {

/// Everything that a key depends on. A reload that leaves this unchanged keeps the key.
struct GssPeers {
    Ip address;  ///< of the DNS server
    std::uint16_t port = 53;
    std::string server_principal = {};
    std::string client_principal = {};  ///< empty: the first in the keytab, or that of the cache
    /// At most one of them is set. With neither, Kerberos' defaults apply.
    std::string keytab = {}, credentials_cache = {};
    bool detects_replays = true, checks_sequence = false;
    bool operator==(const GssPeers&) const = default;
};

struct GssTiming {
    Duration lifetime = seconds(3600), rekey_interval = seconds(2700);
    Duration retry_interval = seconds(120), exchange_timeout = seconds(3);
    bool operator==(const GssTiming&) const = default;
};

/// An entry of `servers`, with the defaults applied.
struct GssServer {
    std::string id;
    GssPeers peers = {};
    GssTiming timing = {};
    /// While there is no key, updates are sent as if the server had no such entry.
    bool falls_back = false;
    bool operator==(const GssServer&) const = default;
};

/// The path of a keytab or cache, whose name may be "FILE:/etc/a.keytab" or "/etc/a.keytab". Empty
/// for the kinds that are not one file.
inline std::string kerberos_file_of(const std::string& name) {
    const std::size_t colon = name.find(':');
    if (colon == std::string::npos || name.starts_with('/')) return name;
    const bool is_file = name.starts_with("FILE:") || name.starts_with("WRFILE:");
    return is_file ? name.substr(colon + 1) : "";
}

}  // namespace leasehold
