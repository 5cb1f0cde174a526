#pragma once
// The section DhcpDdns: the zones that the keeper updates, with their servers and keys. Names are
// in lower case and have no dot at their end.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/time.h"
#include "domain/dns/gss_settings.h"

namespace leasehold {

enum class TsigAlgorithm : std::uint8_t { Md5, Sha1, Sha224, Sha256, Sha384, Sha512 };

/// RFC 8945.
struct TsigKey {
    std::string name;
    TsigAlgorithm algorithm = TsigAlgorithm::Sha256;
    unsigned digest_bits = 0;  ///< truncate the MAC to this length; 0: do not truncate
    Bytes secret = {};
    bool operator==(const TsigKey&) const = default;
};

struct DnsServer {
    Ip address;
    std::uint16_t port = 53;
    std::optional<TsigKey> key = {};
    /// If it is set, updates are signed by GSS-TSIG, and `key` is only a fallback.
    std::shared_ptr<const GssServer> gss = {};

    /// "192.0.2.53 port 53"
    std::string text() const { return address.text() + " port " + std::to_string(port); }
    bool operator==(const DnsServer& other) const {
        return address == other.address && port == other.port && key == other.key &&
               (gss && other.gss ? *gss == *other.gss : gss == other.gss);
    }
};

struct DnsZone {
    std::string name;
    std::vector<DnsServer> servers;  ///< at least one; they are tried in this order
    bool operator==(const DnsZone&) const = default;
};

/// A reverse zone for a part of a /24 (RFC 2317), such as 0/26.2.0.192.in-addr.arpa.
struct ClasslessZone {
    IpRange range;
    DnsZone zone;
    bool operator==(const ClasslessZone&) const = default;
};

/// The zone that has a record, and the record's name.
struct DnsPlace {
    const DnsZone* zone = nullptr;  ///< nullptr: no configured zone has it
    std::string owner = {};
};

struct DnsSettings {
    using Zones = std::map<std::string, DnsZone, std::less<>>;  ///< by name

    Zones forward, reverse;
    std::map<Ip, ClasslessZone> classless;  ///< by their first address; they do not overlap
    Duration timeout = milliseconds(500);   ///< dns-server-timeout
    std::vector<GssServer> gss_servers;

    /// The place of a client's A or AAAA record, in the longest zone that contains the name.
    DnsPlace forward_place(std::string_view name) const;
    /// The place of the PTR record. A classless zone takes precedence, unless `domain` changes
    /// the reverse_name().
    DnsPlace reverse_place(const Ip& address, std::string_view domain = "") const;
    bool operator==(const DnsSettings&) const = default;
};

/// "1.2.0.192.in-addr.arpa", or the 32 nibbles under "ip6.arpa". A `domain` replaces those two.
std::string reverse_name(const Ip& address, std::string_view domain = "");

}  // namespace leasehold
