#include "domain/dns/ddns_rules.h"

#include <algorithm>
#include <cmath>

namespace leasehold {

std::uint32_t DdnsRules::ttl_for(std::uint32_t valid_lifetime) const {
    constexpr double kTtlMax = 0x7fffffff;  // RFC 2181 §8
    // RFC 4702 §5: a third of the lifetime, and at least ten minutes. As in Kea, 0 means not set.
    constexpr double kThird = 0.33333;
    const double least = ttl_min.value_or(0) > 0 ? *ttl_min : kDdnsTtlMin;
    const double most = ttl_max.value_or(0) > 0 ? *ttl_max : kTtlMax;
    const double part = ttl_percent.value_or(0) > 0 ? *ttl_percent : kThird;
    const double calculated = std::round(part * valid_lifetime);
    // As in Kea, a TTL that is raised to the minimum is not compared with the maximum.
    const double usual = calculated < least ? least : std::min(calculated, most);
    return static_cast<std::uint32_t>(std::min(ttl.value_or(0) > 0 ? *ttl : usual, kTtlMax));
}

}  // namespace leasehold
