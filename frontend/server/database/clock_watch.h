#pragma once
// Makes a jump of the lease database's clock a trouble, and runs the ClockKeeper.

#include <functional>
#include <memory>
#include <optional>

#include "domain/settings/database_settings.h"
#include "server/runtime/service.h"
#include "store/servers/clock_keeper.h"

namespace leasehold {

/// From now on this process's new sessions with the database are steady (steady_session.h). Keep
/// the result of share_database() meanwhile.
void steady_the_clock_of(const DatabaseConfig& database);

/// How far the database's clock is ahead of the time that this process goes by. Thread-safe.
Duration clock_correction_of(const DatabaseConfig& database);

class ClockWatch final : public Service {
  public:
    /// Does nothing without steady_the_clock_of(). `on_end` is called when a correction has ended.
    ClockWatch(const DatabaseConfig& database, std::function<void()> on_end);

    /// For one thread, which may block.
    void tick();
    void report(FrontendStatus& status) override;

  private:
    const std::shared_ptr<SteadyTime> time_;
    const std::function<void()> on_end_;
    std::optional<ClockKeeper> keeper_;
    bool was_correcting_ = false;
};

}  // namespace leasehold
