#pragma once
// What is reserved for a client where it is, by the reservation that counts (Request4::host).

#include <optional>
#include <string>

#include "domain/exchange.h"

namespace leasehold {

/// The address that is reserved for the client where it is, or nothing: there is none, or it does
/// not count (reservations-out-of-pool, a global one of another network, an unusable address).
std::optional<Ip> reserved_address(const Request4& request);
/// The DUID in a client identifier of RFC 4361, or nothing.
std::optional<Bytes> duid_of(const Bytes& client_identifier);
/// Does the row at the reserved address belong to the very host that it is reserved for? Firmware,
/// installer and system of one machine may each have a client identifier of their own. Its hardware
/// address stays the same.
bool is_of_its_host(const Lease& row, const Request4& request);
/// Is a hostname reserved for it?
bool has_reserved_name(const Request4& request);

}  // namespace leasehold
