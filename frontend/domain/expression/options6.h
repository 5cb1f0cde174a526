#pragma once
// What expressions see of a DHCPv6 message, its relays and their options: as Kea reads them, views
// into the message.

#include "codec/packet6.h"
#include "domain/expression/options.h"

namespace leasehold {

/// relay6[level]: 0 is the relay next to the server, -1 the one next to the client. nullptr: the
/// message passed none there.
const Relay6* relay_at(const Packet6& packet, std::int64_t level);

/// Option 17 (RFC 9915 §21.17) of this enterprise, or the first; 0: any.
std::optional<VendorOptions> vendor_options(const Packet6& packet, std::int64_t enterprise);
/// Option 16 (RFC 9915 §21.16), likewise.
std::optional<VendorClassChunks> vendor_class(const Packet6& packet, std::int64_t enterprise);

/// pkt.len: of the whole message.
std::uint32_t length_of(const Packet6& packet);

}  // namespace leasehold
