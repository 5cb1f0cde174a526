#pragma once
// Reads dnsmasq's lease file.
//
//   line     = lease4 / "duid" server-duid / lease6 / ("vendorclass" / "agent-info") address octets
//   lease4   = end [type "-"] hwaddr address hostname client-id
//   lease6   = end ["T"] iaid address hostname duid
//   end      = seconds since 1970; 0: never. On a router without a clock: the seconds that are left
//
// "*" stands for a missing name or identifier, and "T" marks a temporary address.

#include <string_view>

#include "admin/import/lists/lease_list.h"

namespace leasehold {

void read_dnsmasq_leases(std::string_view text, LeaseList& list);

}  // namespace leasehold
