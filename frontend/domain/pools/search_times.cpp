#include "domain/pools/search_times.h"

namespace leasehold {

bool SearchTimes::may_look_at_changes(DatabaseTime now) {
    constexpr Duration kEvery = milliseconds(10), kAgeMax = seconds(10);
    if (now <= changes_seen_ + kAgeMax) return looked_in_vain_ + kEvery <= now;
    missed_at_ = now;
    return false;
}

bool SearchTimes::may_refresh(std::uint32_t subnet_id, DatabaseTime now, LeaseKind kind) {
    const auto [entry, is_new] = refreshed_.try_emplace({subnet_id, kind}, now);
    if (!is_new && now < entry->second + seconds(1)) return false;
    entry->second = now;
    return true;
}

Ip SearchTimes::refresh_start(std::uint32_t subnet_id, LeaseKind kind) const {
    const auto found = refresh_starts_.find({subnet_id, kind});
    return found == refresh_starts_.end() ? Ip() : found->second;
}

void SearchTimes::start_refresh_at(std::uint32_t subnet_id, const Ip& address, LeaseKind kind) {
    refresh_starts_[{subnet_id, kind}] = address;
}

}  // namespace leasehold
