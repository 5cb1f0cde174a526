#pragma once
// Runs a keeper for each family that has enable-updates. Other families cost no thread and no
// database session. A reload never waits for a keeper.

#include <map>
#include <memory>
#include <vector>

#include "server/dns/keeper_thread.h"
#include "server/runtime/service.h"

namespace leasehold {

class DnsService final : public Service {
  public:
    explicit DnsService(KeeperSetup setup) : setup_(std::move(setup)) {}

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;

  private:
    using Keepers = std::map<Family, std::shared_ptr<KeeperThread>>;
    void switch_to(Keepers keepers);
    void configure_keepers();
    void report_reservations(FrontendStatus& status);

    const KeeperSetup setup_;
    Configs configs_;
    bool started_ = false;
    MonotonicTime reservations_well_at_ = MonotonicTime::never();
    Keepers keepers_;
    /// Keepers that were told to stop, and may still be waiting for the database.
    std::vector<std::shared_ptr<KeeperThread>> retired_;
};

}  // namespace leasehold
