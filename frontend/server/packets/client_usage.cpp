#include "server/packets/client_usage.h"

#include <algorithm>
#include <utility>

#include "domain/v6/lease_limit.h"
#include "server/database/pool_refresh.h"

namespace leasehold {

Result<void> ClientUsage::read(Request4& request, std::span<const Grant> grants) {
    if (request.type != MessageType4::Decline) return {};
    return count_declines(request, grants.front().facts.now);
}

Result<void> ClientUsage::read(Request6& request, std::span<const Grant> grants) {
    const DatabaseTime now = grants.front().facts.now;
    if (request.packet.type == MessageType6::Decline) return count_declines(request, now);
    request.leases_left.reset();
    const bool is_near_limit = view_.with([&](const PoolView& view) {
        return may_reach_lease_limit(request, grants, view.leases_seen());
    });
    return is_near_limit ? count_leases(request, now) : Result<void>();
}

Result<void> ClientUsage::count_declines(Request& request, DatabaseTime now) {
    const std::uint32_t limit = request.config->client_limits.declines_per_hour;
    if (limit == 0) return {};
    // Another frontend may have heard the client's last DECLINE a moment ago.
    if (!std::exchange(has_read_changes_, true)) {
        if (auto looked = look_at_changes(store_, view_); !looked) return looked;
    }
    const std::uint32_t used = view_.with(
        [&](PoolView& view) { return view.declines().count(decliner_of(request.client), now); });
    request.declines_left = limit - std::min(used, limit);
    return {};
}

Result<void> ClientUsage::count_leases(Request6& request, DatabaseTime now) {
    LeaseFilter filter;
    filter.kind = LeaseKind::Na;
    filter.with_prefixes = true;
    filter.key = LeaseKey{LeaseKey::By::ClientId, request.client.value};
    if (request.network == nullptr) filter.subnet_id = request.subnet->id;
    std::uint32_t left = lease_limit(request);
    for (Cursor cursor; left > 0;) {
        const auto page = store_.list(filter, cursor);
        if (!page) return tl::unexpected(page.error());
        for (const Lease& row : page->rows) {
            if (left > 0 && counts_toward_lease_limit(request, row, now)) --left;
        }
        if (page->last || page->rows.empty()) break;
        cursor.after = page->rows.back().address;
    }
    request.leases_left = left;
    return {};
}

}  // namespace leasehold
