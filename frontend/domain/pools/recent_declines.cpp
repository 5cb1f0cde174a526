#include "domain/pools/recent_declines.h"

#include <algorithm>

#include "domain/lease_marks.h"

namespace leasehold {

void RecentDeclines::learn(const Lease& row, DatabaseTime now) {
    if (row.state != LeaseState::Declined) return;
    const auto decliner = decliner_of(row);
    add(decliner, row.address, row.changed_at, now);
}

void RecentDeclines::learn(const Writes& writes, DatabaseTime now) {
    if (writes.decliner == 0) return;
    for (const Change& change : writes.changes) {
        if (change.state == LeaseState::Declined) add(writes.decliner, change.address, now, now);
    }
}

void RecentDeclines::add(std::uint32_t decliner, const Ip& address, DatabaseTime declined_at,
                         DatabaseTime now) {
    if (declined_at + kPeriod <= now) return;
    const Key key{decliner, address};
    const auto [entry, is_new] = declined_at_.try_emplace(key, declined_at);
    entry->second = std::max(entry->second, declined_at);
    if (is_new) order_.push_back(key);
    while (order_.size() > kMax || declined_at_.at(order_.front()) + kPeriod <= now) {
        declined_at_.erase(order_.front());
        order_.pop_front();
    }
}

std::uint32_t RecentDeclines::count(std::uint32_t decliner, DatabaseTime now) const {
    std::uint32_t recent = 0;
    for (auto entry = declined_at_.lower_bound({decliner, Ip()});
         entry != declined_at_.end() && entry->first.first == decliner; ++entry) {
        if (now < entry->second + kPeriod) ++recent;
    }
    return recent;
}

bool RecentDeclines::contains(std::uint32_t decliner, const Ip& address, DatabaseTime now) const {
    const auto entry = declined_at_.find({decliner, address});
    return entry != declined_at_.end() && now < entry->second + kPeriod;
}

}  // namespace leasehold
