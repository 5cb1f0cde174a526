#pragma once
// The datagram that kea-dhcp-ddns takes as a name change request.
//
//   request = length(2) json

#include "base/time.h"
#include "dns/message.h"

namespace leasehold {

/// One encoding serves Kea 2.2 to 3.0: each version ignores the members that it does not know.
Bytes encode_name_change(const NameChange& change, WallTime now);

}  // namespace leasehold
