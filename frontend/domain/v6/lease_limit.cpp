#include "domain/v6/lease_limit.h"

#include <algorithm>

#include "domain/v6/engine6_rules.h"

namespace leasehold {

std::uint32_t lease_limit(const Request6& request) {
    const bool gets_leases = request.subnet != nullptr && asks_for_leases(request);
    return gets_leases ? request.config->client_limits.leases : 0;
}

bool may_reach_lease_limit(const Request6& request, std::span<const Grant> grants,
                           const LeasesSeen& seen) {
    const auto lacks_lease = [](const Grant& grant) {
        const auto goes_on = [&](const Lease& row) { return is_live(row, grant.facts); };
        return std::ranges::none_of(grant.facts.mine, goes_on);
    };
    const auto wanted = static_cast<std::size_t>(std::ranges::count_if(grants, lacks_lease));
    const std::uint32_t limit = lease_limit(request);
    if (wanted == 0 || limit == 0) return false;
    constexpr std::uint32_t kFrontends = 8;
    const std::size_t uncounted = std::min<std::size_t>(LeasesSeen::kCountMax, limit / kFrontends);
    return seen.count(request.client.value, LeaseState::Assigned) + wanted > uncounted;
}

bool counts_toward_lease_limit(const Request6& request, const Lease& row, DatabaseTime now) {
    const Subnet* subnet = request.config->subnet(row.subnet_id);
    const bool is_here =
        subnet == request.subnet || (subnet != nullptr && request.network != nullptr &&
                                     request.config->network_of(*subnet) == request.network);
    return is_here && row.state == LeaseState::Assigned && now < row.expires_at &&
           !is_reserved_for_client(request, row);
}

}  // namespace leasehold
