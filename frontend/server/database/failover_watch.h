#pragma once
// Shows the repair after failovers (store/repair/failover_repair.h) in the log and in the
// frontend's status.

#include <memory>

#include "domain/settings/database_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "store/repair/failover_repair.h"

namespace leasehold {

/// nullptr for a database that has no standbys. The log must outlive all stores that use it.
std::shared_ptr<FailoverRepair> make_failover_repair(const DatabaseConfig& database,
                                                     const std::string& frontend, Random random,
                                                     const Log& log);

class FailoverWatch final : public Service {
  public:
    /// `repair` may be nullptr.
    explicit FailoverWatch(std::shared_ptr<const FailoverRepair> repair)
        : repair_(std::move(repair)) {}

    void report(FrontendStatus& status) override;

  private:
    const std::shared_ptr<const FailoverRepair> repair_;
};

}  // namespace leasehold
