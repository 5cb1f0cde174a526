#pragma once
// sanity-checks.lease-checks: what becomes of leases whose subnet id does not fit their address.

#include <cstdint>
#include <string_view>

namespace leasehold {

enum class LeaseChecks : std::uint8_t { None, Warn, Fix, FixOrDelete, Delete };
inline constexpr std::string_view kLeaseChecksNames[] = {"none", "warn", "fix", "fix-del", "del"};

}  // namespace leasehold
