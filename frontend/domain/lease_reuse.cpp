#include "domain/lease_reuse.h"

#include <algorithm>

#include "domain/lease_columns.h"

namespace leasehold {

bool says_the_same(const Lease& row, const Lease& next) {
    return has_same(column::kCompared, row, next);
}

bool is_live(const Lease& own, const Facts& facts) {
    return own.state == LeaseState::Assigned && facts.now < own.expires_at;
}

std::optional<std::uint32_t> seconds_left_if_young(const Lease& own, const Lease& next,
                                                   const LeaseCache& cache, DatabaseTime now) {
    if (!says_the_same(own, next)) return std::nullopt;
    if (own.valid_lifetime == kInfiniteLifetime) return kInfiniteLifetime;
    const auto left = (own.expires_at - now).us / seconds(1).us;
    const auto age = static_cast<std::int64_t>(own.valid_lifetime) - left;
    if (left < 1 || age >= cache.age_limit(own.valid_lifetime)) return std::nullopt;
    return static_cast<std::uint32_t>(std::min<std::int64_t>(left, own.valid_lifetime));
}

bool make_extension(Claim& claim, const LeaseCache& cache) {
    const Lease& lease = claim.lease;
    if (lease.valid_lifetime == kInfiniteLifetime) return false;
    // An IPv6 lease must stay preferred too, so the shorter lifetime decides when it is old.
    claim.extends_from_age = cache.age_limit(
        lease.kind == LeaseKind::V4 ? lease.valid_lifetime : lease.preferred_lifetime);
    return true;
}

}  // namespace leasehold
