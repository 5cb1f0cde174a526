#include "domain/pools/pinged_addresses.h"

#include <algorithm>

#include "domain/lease_marks.h"

namespace leasehold {

void PingedAddresses::learn(const Lease& row) {
    if (!is_found_by_ping(row)) return forget(row.address);
    if (pinged_at_.size() >= kMax && !contains(row.address)) return;
    DatabaseTime& pinged_at = pinged_at_[row.address];
    pinged_at = std::max(pinged_at, row.changed_at);
}

std::optional<Ip> PingedAddresses::take_next(std::span<const Pool> pools, DatabaseTime now) {
    auto oldest = pinged_at_.end();
    for (const Pool& pool : pools) {
        const auto end = pinged_at_.upper_bound(pool.range.last);
        for (auto each = pinged_at_.lower_bound(pool.range.first); each != end; ++each) {
            if (oldest == pinged_at_.end() || each->second < oldest->second) oldest = each;
        }
    }
    if (oldest == pinged_at_.end() || now < oldest->second + kPause) return std::nullopt;
    oldest->second = now;
    return oldest->first;
}

}  // namespace leasehold
