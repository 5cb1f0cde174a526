#pragma once
// A row of the table `dns_record`: the name of one lease, and how far DNS has followed it. The
// keeper commits a row before it sends anything, and deletes it only when DNS has confirmed the
// removal. So the table lists everything that a crash could have left in DNS.

#include <compare>
#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "base/ip.h"
#include "base/time.h"
#include "domain/dns/ddns_rules.h"

namespace leasehold {

/// The state of the forward (A or AAAA) or the reverse (PTR) record. The numbers are stored in the
/// database: only append.
enum class DnsState : std::uint8_t {
    Unused = 0,      ///< the lease does not ask for this record
    Adding = 1,      ///< pending
    Present = 2,     ///< a DNS server has confirmed it
    Removing = 3,    ///< pending
    Sent = 4,        ///< handed to kea-dhcp-ddns, which confirms nothing
    Superseded = 5,  ///< forward only: a newer lease has the name
    Conflict = 6,    ///< the name belongs to another client, is static, or is an alias
    Withheld = 7,    ///< reverse only: not added, because the forward record could not be
    NoZone = 8,      ///< no configured zone contains the record
    Invalid = 9,     ///< the name cannot be a host's name in DNS
    Refused = 10,    ///< the server takes updates of the zone, but refuses to add this name
    Stuck = 11,      ///< the same for a removal
};

inline bool is_pending(DnsState state) {
    return state == DnsState::Adding || state == DnsState::Removing;
}
inline bool is_published(DnsState state) {
    return state == DnsState::Present || state == DnsState::Sent;
}

/// The primary key. One address has several rows while earlier names are still being removed.
struct DnsRecordId {
    Ip address;
    std::uint64_t key = 0;  ///< a hash of name and client, below 2^63
    auto operator<=>(const DnsRecordId&) const = default;
};

/// The longest `error`, in octets.
inline constexpr std::size_t kDnsErrorMax = 500;

struct DnsRecord {
    DnsRecordId id;
    std::string name;   ///< as Lease::hostname
    Bytes dhcid = {};   ///< the DHCID's RDATA (RFC 4701): 35 octets, or empty if there is none
    Bytes hwaddr = {};  ///< as Lease::hwaddr; it pairs the two leases of a dual-stack host
    std::uint32_t ttl = 0;
    ConflictMode mode = ConflictMode::CheckWithDhcid;
    DnsState forward = DnsState::Unused, reverse = DnsState::Unused;
    /// When the lease got this name. The newest of the leases that compete for a name has it.
    DatabaseTime since = {};
    /// When the lease last gave the keeper something to do. It grows with each such change.
    DatabaseTime planned_at = {};
    DatabaseTime attempted_at = {};  ///< when the last attempt ended; zero before the first
    std::string error = {};          ///< why the last attempt failed, and the remedy
    /// The ddns-reverse-zone under which its PTR record is, or may be.
    std::string reverse_zone = {};

    bool pending() const { return is_pending(forward) || is_pending(reverse); }
    bool operator==(const DnsRecord&) const = default;
};

/// A row of the table `dns_request`: it asks the keeper to send the records of an address again.
/// Any frontend may write one, while only the keeper writes `dns_record`.
struct DnsRequest {
    std::uint64_t id = 0;  ///< chosen by the store
    /// Usually only id.address is set. If `name` is set too, DNS may contain this record without
    /// the keeper knowing. The keeper then adopts it, and removes it unless a lease wants it. It
    /// uses the id, name, DHCID and mode, and adopts each direction that is not Unused.
    DnsRecord record;
    bool operator==(const DnsRequest&) const = default;
};

}  // namespace leasehold
