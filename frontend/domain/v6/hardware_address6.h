#pragma once
// Finds a DHCPv6 client's hardware address in one of Kea's mac-sources. Pure.

#include <optional>

#include "domain/exchange.h"

namespace leasehold {

/// Nothing: the message does not have this source.
std::optional<Bytes> hwaddr_from(MacSource source, const Packet6& packet, const Arrival& arrival);

}  // namespace leasehold
