#include "store/events/backlog_counter.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace leasehold {

Result<std::uint64_t> BacklogCounter::count(std::uint64_t lowest_id, const Query& query) {
    std::erase_if(ranges_, [&](const Range& range) { return range.last_id < lowest_id; });
    unsigned queries_left = kQueriesMax;
    if (auto done = recount(query, queries_left); !done) return std::unexpected(done.error());
    merge_small_ranges();

    std::uint64_t events = 0;
    for (const Range& range : ranges_) events += range.events;
    for (; queries_left > 0; --queries_left) {
        const auto newest = query(ranges_.empty() ? 0 : ranges_.back().last_id,
                                  std::numeric_limits<std::int64_t>::max());
        if (!newest) return std::unexpected(newest.error());
        events += newest->events;
        if (newest->events < kRangeEvents) break;
        ranges_.push_back({newest->last_id, newest->events});
    }
    return events;
}

void BacklogCounter::note_deleted(std::span<const std::uint64_t> ids) {
    for (const std::uint64_t id : ids) {
        const auto range = std::ranges::lower_bound(ranges_, id, {}, &Range::last_id);
        if (range != ranges_.end()) range->is_stale = true;
    }
}

Result<void> BacklogCounter::recount(const Query& query, unsigned& queries_left) {
    if (ranges_.empty()) return {};
    ranges_.front().is_stale = true;
    ranges_[++turn_ % ranges_.size()].is_stale = true;
    // Readers delete from the front, so every range before the first full one may have shrunk.
    bool is_at_front = true;
    for (std::size_t i = 0; i < ranges_.size() && queries_left > 0; ++i) {
        Range& range = ranges_[i];
        if (!range.is_stale) continue;
        --queries_left;
        const auto counted = query(i == 0 ? 0 : ranges_[i - 1].last_id, range.last_id);
        if (!counted) return std::unexpected(counted.error());
        const bool is_full = counted->events >= kRangeEvents;
        // Late commits have added events, and the next range takes over the surplus.
        const bool overflows = is_full && counted->last_id < range.last_id;
        range = {overflows ? counted->last_id : range.last_id, counted->events};
        is_at_front = is_at_front && !is_full;
        if ((is_at_front || overflows) && i + 1 < ranges_.size()) ranges_[i + 1].is_stale = true;
    }
    return {};
}

void BacklogCounter::merge_small_ranges() {
    std::vector<Range> merged;
    merged.reserve(ranges_.size());
    for (const Range& range : ranges_) {
        if (merged.empty() || merged.back().events + range.events > kRangeEvents) {
            merged.push_back(range);
            continue;
        }
        Range& last = merged.back();
        last = {range.last_id, last.events + range.events, last.is_stale || range.is_stale};
    }
    ranges_ = std::move(merged);
}

}  // namespace leasehold
