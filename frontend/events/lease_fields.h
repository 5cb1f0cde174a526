#pragma once
// A lease with the field names of Kea's commands, for those commands and for events.

#include <nlohmann/json.hpp>

#include "domain/lease.h"

namespace leasehold {

/// The DUID that Kea shows for a declined address.
inline constexpr const char* kDuidOfNobody = "00:00:00";

/// All fields except user-context.
nlohmann::json lease_fields(const Lease& lease);

}  // namespace leasehold
