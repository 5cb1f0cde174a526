#pragma once
// Counts one subscriber's waiting events without reading all of them each time. It remembers the
// counts of consecutive ranges of ids, and recounts only the ranges that are likely to have
// changed: the oldest, the newest, those from which its owner has deleted, and one more in turn. So
// the result lags only if another session deletes in the middle, or commits very late. Belongs to
// one thread.

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "base/result.h"

namespace leasehold {

class BacklogCounter {
  public:
    static constexpr std::uint64_t kRangeEvents = 4096;
    /// Limits one call to about two million events. Later calls count the rest.
    static constexpr unsigned kQueriesMax = 512;

    struct Counted {
        std::uint64_t events = 0;
        std::uint64_t last_id = 0;
    };
    /// Counts the first kRangeEvents events with ids above `after` and up to `until`.
    using Query = std::function<Result<Counted>(std::uint64_t after, std::uint64_t until)>;

    /// `lowest_id` is the id of the oldest waiting event.
    Result<std::uint64_t> count(std::uint64_t lowest_id, const Query& query);
    void note_deleted(std::span<const std::uint64_t> ids);

  private:
    /// Begins after the previous range.
    struct Range {
        std::uint64_t last_id = 0;
        std::uint64_t events = 0;
        bool is_stale = false;
    };

    Result<void> recount(const Query& query, unsigned& queries_left);
    void merge_small_ranges();

    std::vector<Range> ranges_;
    std::size_t turn_ = 0;
};

}  // namespace leasehold
