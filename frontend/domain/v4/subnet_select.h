#pragma once
// Which subnet a client is on (RFC 2131 §4.3.1, RFC 3527, RFC 3011).

#include "codec/packet4.h"
#include "domain/config.h"
#include "domain/exchange.h"

namespace leasehold {

/// The first of these that the message has decides alone: link-selection (option 82 sub-option 5),
/// the subnet selection option, giaddr (a subnet whose relay.ip-addresses names it, else the one
/// that holds it), for a unicast ciaddr or its source address. Otherwise the subnet bound to the
/// interface, else the one that holds the interface's address. nullptr: no subnet is configured
/// there. The result points into `config`, and passes `fits` if that is given.
const Subnet* select_subnet4(const Packet4& packet, const Arrival& arrival, const Config& config,
                             const ClassSet& classes, const Config::SubnetTest& fits = {});

/// What select_subnet4() goes by, for messages: "the relay address 192.0.2.1".
std::string link_text4(const Packet4& packet, const Arrival& arrival, const Config& config);

/// Is the client's own address all that tells its subnet? That is so for a renewal by unicast.
bool is_selected_by_ciaddr(const Request4& request);

/// Several subnets may have the address that such a renewal names. Returns the subnet of the lease
/// if it is open to the client and another one was selected; otherwise nullptr.
const Subnet* subnet_of_renewed_lease(const Request4& request, const Facts& facts);

}  // namespace leasehold
