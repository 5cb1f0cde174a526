#pragma once
// When this frontend's latest commits returned. Facts::waited is an upper bound, because it
// includes the time that the database's answer took to be read. On a busy host, a RELEASE that
// closely follows its lease would therefore seem older than that lease, and be ignored. Not
// thread-safe.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <span>

#include "domain/exchange.h"

namespace leasehold {

class RecentCommits {
  public:
    void note(std::span<const Lease> claimed, MonotonicTime returned) {
        for (const Lease& row : claimed) {
            if (commits_.size() == kMax) commits_.pop_back();
            commits_.push_front({row.write_id, returned});
        }
    }

    /// Shortens facts.waited if one of the client's leases is known to be older than the message.
    void correct_wait(Facts& facts, MonotonicTime received) const {
        for (const Lease& row : facts.mine) {
            if (!facts.claimed_since_arrival(row)) continue;
            const auto commit = std::ranges::find(commits_, row.write_id, &Commit::write_id);
            if (commit == commits_.end() || received < commit->returned) continue;
            facts.waited = facts.now - begun_at(row);
        }
    }

  private:
    struct Commit {
        std::uint64_t write_id = 0;
        MonotonicTime returned;
    };
    static constexpr std::size_t kMax = 1024;

    std::deque<Commit> commits_;  ///< the newest first
};

}  // namespace leasehold
