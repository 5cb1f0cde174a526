#pragma once
// The measured parts of what a frontend tells the others about itself: its load and its clock. Both
// are rounded, so that they are seldom news. Belongs to the thread that gossips.

#include <cstdint>

#include "base/time.h"
#include "cluster/member.h"

namespace leasehold {

class OwnReport {
  public:
    explicit OwnReport(MonotonicTime now = {}) : load_since_(now) {}

    /// `offset`: how far this host's clock is ahead of the database's. `sent`: answers so far.
    void update(MemberReport& report, Duration offset, std::uint64_t sent, MonotonicTime now);

  private:
    MonotonicTime load_since_;
    std::uint64_t load_from_ = 0;  ///< `sent` at that time
};

}  // namespace leasehold
