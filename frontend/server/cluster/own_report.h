#pragma once
// Measures the load and clock offset that a frontend reports to the others. Both are rounded, so
// that the report seldom changes. Only the gossip thread uses it.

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
    std::uint64_t load_from_ = 0;  ///< `sent` at load_since_
};

}  // namespace leasehold
