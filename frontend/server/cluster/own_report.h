#pragma once
// Measures the load and clock offset that a frontend reports to the others. Both are rounded, so
// that the report seldom changes. Only the gossip thread uses it.

#include <cstdint>

#include "base/time.h"
#include "cluster/member.h"

namespace leasehold {

class OwnReport {
  public:
    explicit OwnReport(MonotonicTime now = {}) : load_since_(now), counted_at_(now) {}

    /// `offset`: how far this host's clock is ahead of the database's. `sent`: answers so far.
    void update(MemberReport& report, Duration offset, std::uint64_t sent, MonotonicTime now);
    /// MemberStatus::recent_answers, as of the last update().
    double recent_answers() const { return recent_answers_; }

  private:
    MonotonicTime load_since_;
    std::uint64_t load_from_ = 0;  ///< `sent` at load_since_
    MonotonicTime counted_at_;
    std::uint64_t counted_ = 0;  ///< `sent` at counted_at_
    double recent_answers_ = 0;
};

}  // namespace leasehold
