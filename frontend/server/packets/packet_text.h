#pragma once
// Formats messages for the log. Data from a client can never start a new line.

#include <string>

#include "domain/exchange.h"
#include "server/runtime/family_names.h"

namespace leasehold {

inline Family family_of(const Request& request) { return family_of(request.arrival.source); }

/// Names the client: "[hwtype=1 02:00:00:00:00:01], cid=[no info], tid=0x1"
std::string label_of(const Packet4& packet);
/// "duid=[00:01:…], tid=0x1"
std::string label_of(const Packet6& packet);
std::string label_of(const Request& request);

/// "from 192.0.2.1:67 to 192.0.2.2 over interface eth0"
std::string route_of(const Arrival& arrival);
/// Everything but the label and the type: "; yiaddr 192.0.2.10; subnet-mask=255.255.255.0; …"
std::string content_of(const Packet4& packet, const OptionSchema& schema);
std::string content_of(const Packet6& packet, const OptionSchema& schema);

}  // namespace leasehold
