#pragma once
// The ReportStore for every SQL database.

#include "store/reports/report_store.h"
#include "store/sql/database.h"

namespace leasehold {

class SqlReportStore final : public ReportStore {
  public:
    /// `database` must outlive this object.
    explicit SqlReportStore(Database& database) : database_(database) {}

    Result<DatabaseTime> now() override;
    Result<void> add_samples(std::span<const PoolSample> samples) override;
    Result<std::vector<PoolSample>> samples(LeaseKind kind,
                                            std::span<const std::uint32_t> subnet_ids) override;
    Result<bool> forget_samples() override;
    Result<std::set<std::uint32_t>> used_subnet_ids(Family family) override;
    Result<void> add_lines(std::span<const SharedLine> lines) override;
    Result<std::vector<SharedLine>> lines(const LineQuery& query) override;
    Result<void> forget_lines(LineTopic topic, Duration age_max, std::size_t count_max) override;
    Result<std::vector<RecordedChange>> history(const HistoryQuery& query) override;
    Result<std::vector<Lease>> scan(const LeaseScan& scan) override;

  private:
    Database& database_;
};

}  // namespace leasehold
