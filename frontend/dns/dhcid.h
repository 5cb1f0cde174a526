#pragma once
// The DHCID (RFC 4701), by which DNS remembers the client that owns a name.

#include <cstdint>
#include <string_view>

#include "domain/lease.h"

namespace leasehold {

/// The RDATA for the lease's client and host name. It equals Kea's, so that records made by Kea
/// stay valid. Empty if the name is not a domain name.
Bytes dhcid_of(const Lease& lease);

/// DnsRecordId::key.
std::uint64_t record_key(std::string_view name, ByteView dhcid);

}  // namespace leasehold
