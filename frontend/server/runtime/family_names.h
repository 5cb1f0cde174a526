#pragma once
// Helpers to identify and name the address families.

#include <string_view>

#include "base/ip.h"
#include "codec/family.h"

namespace leasehold {

inline Family family_of(const Ip& address) { return address.is_v4() ? Family::V4 : Family::V6; }

/// "IPv4"
inline std::string_view name_of(Family family) { return family == Family::V4 ? "IPv4" : "IPv6"; }

}  // namespace leasehold
