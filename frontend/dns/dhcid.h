#pragma once
// The DHCID (RFC 4701), by which DNS remembers the client that owns a name.

#include <cstdint>
#include <optional>
#include <string_view>

#include "codec/context/dhcpd_name.h"
#include "domain/dns/dns_record.h"
#include "domain/lease.h"

namespace leasehold {

/// The RDATA for the lease's client and host name. It equals Kea's, so that records made by Kea
/// stay valid. Empty if the name is not a domain name.
Bytes dhcid_of(const Lease& lease);

/// What tells a reservation's records in DNS from static ones.
enum class ReservedProof : std::uint8_t {
    Dhcid,
    Marker,  ///< a TXT record below the name, for servers that have no DHCID records
};

/// The RDATA for the name of a reservation. It is the same in both families, and no client can
/// choose an identifier that leads to it. With a marker it only identifies the row.
Bytes dhcid_of_reserved(std::string_view name, ReservedProof proof = ReservedProof::Dhcid);
/// True if the row is that of a reservation, and not of a lease.
bool is_reserved(const DnsRecord& record);
/// True if the row is that of a reservation with ReservedProof::Marker.
bool is_marked(const DnsRecord& record);

/// The TXT record that dhcpd's update style `interim` gives the lease's client. In DHCPv6 it
/// depends on the byte order of dhcpd's host, which is taken to be little-endian. nullopt: MD5 is
/// disabled.
std::optional<DhcpdGuard> interim_guard_of(const Lease& lease);

/// DnsRecordId::key.
std::uint64_t record_key(std::string_view name, ByteView dhcid);

}  // namespace leasehold
