#pragma once
// Writes the samples of the pools and this frontend's lines of the cluster's log, and deletes old
// ones. Every frontend writes, and the first sample of each period counts. Only the first in the
// election deletes. Belongs to one thread.

#include <string>
#include <vector>

#include "server/database/served_family.h"
#include "server/observer/observer_log.h"
#include "store/lease_counts.h"
#include "store/reports/report_store.h"

namespace leasehold {

/// The most lines that the database keeps of each topic.
inline constexpr std::size_t kSharedLinesMax = 10'000;

class ReportWriter {
  public:
    explicit ReportWriter(const Log& log) : log_(log) {}

    /// Does the work that is due. After an error it logs the reason once, and pauses.
    void tick(ReportStore& store, const std::vector<ServedFamily>& served,
              const LeaseCounts& counts, MonotonicTime now);

  private:
    Result<void> write_lines(ReportStore& store);
    Result<void> sample(ReportStore& store, const std::vector<ServedFamily>& served,
                        const LeaseCounts& counts, MonotonicTime now);
    Result<void> forget(ReportStore& store, MonotonicTime now);

    const Log& log_;
    MonotonicTime retry_due_, sample_due_, forget_due_;
    std::string error_;  ///< as last logged
};

}  // namespace leasehold
