#pragma once
// The addresses of a subnet that no host can have. A pure function.

#include "base/ip.h"

namespace leasehold {

/// True for the subnet's first address, and in IPv4 for its last. But hosts use both addresses of a
/// point-to-point link (RFC 3021 §2.1, RFC 6164 §6).
inline bool is_unusable_end(const Prefix& subnet, const Ip& address) {
    const IpRange all{subnet.first(), subnet.last()};
    return all.size() > 2 && (address == all.first || (address.is_v4() && address == all.last));
}

}  // namespace leasehold
