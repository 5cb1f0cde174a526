#pragma once
// Limits that keep one faulty client from using up a pool.

#include <cstdint>

namespace leasehold {

/// 0 switches a limit off.
struct ClientLimits {
    /// max-leases-per-client: addresses and prefixes of one DUID in a subnet or shared network.
    std::uint32_t leases = 64;
    /// max-declines-per-hour: addresses that one client may take out of use.
    std::uint32_t declines_per_hour = 4;
    bool operator==(const ClientLimits&) const = default;
};

}  // namespace leasehold
