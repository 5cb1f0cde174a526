#include "domain/v6/lease_limit.h"

#include <algorithm>

#include "domain/clients/network.h"
#include "domain/v6/engine6_rules.h"

namespace leasehold {
namespace {

/// Leases and registrations (RFC 9686) are counted apart, so that neither keeps a client from the
/// other.
LeaseState counted_state(const Request6& request) {
    const bool registers = request.packet.type == MessageType6::AddrRegInform;
    return registers ? LeaseState::Registered : LeaseState::Assigned;
}

}  // namespace

std::uint32_t lease_limit(const Request6& request) {
    const std::uint32_t limit = request.config->client_limits.leases;
    if (limit == 0 || request.subnet == nullptr) return 0;
    // A host makes several addresses by itself, however few leases it may have.
    if (counted_state(request) == LeaseState::Registered)
        return std::max(limit, ClientLimits().leases);
    return asks_for_leases(request) ? limit : 0;
}

bool may_reach_lease_limit(const Request6& request, std::span<const Grant> grants,
                           const LeasesSeen& seen) {
    const LeaseState state = counted_state(request);
    const auto lacks_lease = [&](const Grant& grant) {
        const auto goes_on = [&](const Lease& row) {
            return row.state == state && grant.facts.now < row.expires_at;
        };
        return std::ranges::none_of(grant.facts.mine, goes_on);
    };
    const auto wanted = static_cast<std::size_t>(std::ranges::count_if(grants, lacks_lease));
    const std::uint32_t limit = lease_limit(request);
    if (wanted == 0 || limit == 0) return false;
    constexpr std::uint32_t kFrontends = 8;
    const std::size_t uncounted = std::min<std::size_t>(LeasesSeen::kCountMax, limit / kFrontends);
    return seen.count(request.client.value, owner_subnet_id(request), state) + wanted > uncounted;
}

bool counts_toward_lease_limit(const Request6& request, const Lease& row, DatabaseTime now) {
    const Subnet* subnet = request.config->subnet(row.subnet_id);
    const bool is_here =
        subnet == request.subnet || (subnet != nullptr && request.network != nullptr &&
                                     request.config->network_of(*subnet) == request.network);
    return is_here && row.state == counted_state(request) && now < row.expires_at &&
           !is_reserved_for_client(request, row);
}

void correct_leases_seen(const Request6& request, std::span<const Lease> counted,
                         LeasesSeen& seen) {
    seen.forget(request.client.value, owner_subnet_id(request), counted_state(request));
    for (const Lease& row : counted) seen.learn(row);
}

}  // namespace leasehold
