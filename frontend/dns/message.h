#pragma once
// DNS messages as values. wire/ turns them into octets. Names have no dot at their end.

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/ip.h"
#include "domain/dns/ddns_rules.h"

namespace leasehold {

enum class DnsType : std::uint16_t {
    A = 1,
    Cname = 5,
    Ptr = 12,
    Txt = 16,
    Aaaa = 28,
    Dhcid = 49,
    Any = 255
};
/// In an update, the class selects the meaning of a record (RFC 2136 §2.4, §2.5).
enum class DnsClass : std::uint16_t { In = 1, None = 254, Any = 255 };

/// RFC 2136 §2.2. An answer may also have a value that is not listed.
enum class DnsCode : std::uint16_t {
    NoError = 0,
    FormErr = 1,
    ServFail = 2,
    NxDomain = 3,
    NotImp = 4,
    Refused = 5,
    YxDomain = 6,
    YxRrset = 7,
    NxRrset = 8,
    NotAuth = 9,
    NotZone = 10,
};

struct DnsRr {
    std::string name;
    DnsType type = DnsType::Any;
    DnsClass rr_class = DnsClass::In;
    std::uint32_t ttl = 0;
    Bytes data = {};  ///< the RDATA; a name in it is not compressed
    bool operator==(const DnsRr&) const = default;
};

/// RFC 2136.
struct DnsUpdate {
    std::string zone;
    std::vector<DnsRr> prerequisites = {}, changes = {};
    bool operator==(const DnsUpdate&) const = default;
};

/// A name change request for kea-dhcp-ddns.
struct NameChange {
    bool adds = true;
    bool forward = false, reverse = false;
    std::string name;
    Ip address;
    Bytes dhcid;
    std::uint32_t ttl = 0;
    ConflictMode mode = ConflictMode::CheckWithDhcid;
    std::string reverse_zone = {};  ///< as in DdnsRules
    bool operator==(const NameChange&) const = default;
};

}  // namespace leasehold
