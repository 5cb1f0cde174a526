#pragma once
// In which subnet a DHCPv6 client is, by where its message came from.

#include "codec/packet6.h"
#include "domain/exchange.h"

namespace leasehold {

/// nullptr: no subnet is configured for there, or none that lets these classes in.
const Subnet* select_subnet6(const Packet6& packet, const Arrival& arrival, const Config& config,
                             const ClassSet& classes, const Config::SubnetTest& fits = {});

/// What select_subnet6() goes by, for messages: "the link address 2001:db8::1".
std::string link_text6(const Packet6& packet, const Arrival& arrival);

}  // namespace leasehold
