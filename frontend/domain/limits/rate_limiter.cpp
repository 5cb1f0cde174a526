#include "domain/limits/rate_limiter.h"

#include <algorithm>

#include "domain/limits/limits.h"

namespace leasehold {

const AppliedRate* RateLimiter::admit(std::span<const AppliedRate> rates, MonotonicTime now) {
    for (const AppliedRate& applied : rates) {
        if (recent_messages(applied, now) >= applied.rate->packets) return &applied;
    }
    for (const AppliedRate& applied : rates) count(applied, now);
    return nullptr;
}

RateLimiter::Table& RateLimiter::table_of(const AppliedRate& applied) {
    return applied.is_spawned ? spawned_ : configured_;
}

/// Also marks the window as used, so that a class is not forgotten while its messages are dropped.
std::uint64_t RateLimiter::recent_messages(const AppliedRate& applied, MonotonicTime now) {
    Table& table = table_of(applied);
    const auto found = table.by_key.find(applied.key);
    if (found == table.by_key.end()) return 0;
    table.by_use.splice(table.by_use.end(), table.by_use, found->second);
    std::vector<Slice>& slices = found->second->slices;
    std::erase_if(slices,
                  [&](const Slice& slice) { return slice.last + applied.rate->period <= now; });
    std::uint64_t messages = 0;
    for (const Slice& slice : slices) messages += slice.messages;
    return messages;
}

void RateLimiter::count(const AppliedRate& applied, MonotonicTime now) {
    Table& table = table_of(applied);
    const auto [found, is_new] = table.by_key.try_emplace(applied.key);
    if (is_new) found->second = table.by_use.insert(table.by_use.end(), {applied.key, {}});
    std::vector<Slice>& slices = found->second->slices;
    // Workers read the clock at the start of their batches, so `now` may go back a little.
    if (!slices.empty()) now = std::max(now, slices.back().last);
    const std::int64_t slice_us = applied.rate->period.us / kSlices;
    if (applied.rate->packets > kSlices && !slices.empty() &&
        slices.back().last.us / slice_us == now.us / slice_us) {
        slices.back() = {now, slices.back().messages + 1};
    } else {
        slices.push_back({now, 1});
    }
    if (table.by_key.size() <= tracked_max_) return;
    table.by_key.erase(table.by_use.front().key);
    table.by_use.pop_front();
}

}  // namespace leasehold
