#include "server/packets/client_usage.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "domain/v6/lease_limit.h"
#include "server/database/pool_refresh.h"

namespace leasehold {

bool ClientUsage::read(Request4& request, std::span<const Grant> grants) {
    if (request.type == MessageType4::Decline) count_declines(request, grants.front().facts.now);
    return true;
}

bool ClientUsage::read(Request6& request, std::span<const Grant> grants) {
    const DatabaseTime now = grants.front().facts.now;
    if (request.packet.type == MessageType6::Decline) count_declines(request, now);
    if (request.leases_left) return true;  // counted in an earlier round
    return !view_.with(
        [&](PoolView& view) { return may_reach_lease_limit(request, grants, view.leases_seen()); });
}

void ClientUsage::count_declines(Request& request, DatabaseTime now) {
    const std::uint32_t limit = request.config->client_limits.declines_per_hour;
    if (limit == 0) return;
    const auto may_look = [&](PoolView& view) {
        return view.search_times().may_look_at_changes(now);
    };
    // Another frontend may have received the client's last DECLINE a moment ago. If the store
    // cannot be read now, count only the declines that this frontend knows.
    if (!std::exchange(has_read_changes_, true) && view_.with(may_look)) {
        (void)look_at_changes(store_, view_);
    }
    const std::uint32_t used = view_.with(
        [&](PoolView& view) { return view.declines().count(decliner_of(request.client), now); });
    request.declines_left = limit - std::min(used, limit);
}

Result<void> ClientUsage::count_leases(Request6& request, DatabaseTime now) {
    LeaseFilter filter;
    filter.kind = LeaseKind::Na;
    filter.with_prefixes = true;
    filter.key = LeaseKey{LeaseKey::By::ClientId, request.client.value};
    if (request.network == nullptr) filter.subnet_id = request.subnet->id;
    std::uint32_t left = lease_limit(request);
    std::vector<Lease> some;
    for (Cursor cursor; left > 0;) {
        const auto page = store_.list(filter, cursor);
        if (!page) return std::unexpected(page.error());
        for (const Lease& row : page->rows) {
            if (left == 0 || !counts_toward_lease_limit(request, row, now)) continue;
            --left;
            if (some.size() < LeasesSeen::kCountMax) some.push_back(row);
        }
        if (page->last || page->rows.empty()) break;
        cursor.after = page->rows.back().address;
    }
    request.leases_left = left;
    view_.with([&](PoolView& view) { correct_leases_seen(request, some, view.leases_seen()); });
    return {};
}

}  // namespace leasehold
