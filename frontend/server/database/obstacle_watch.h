#pragma once
// Shows the locks and the full disk that the stores meet (obstacles.h) in the log and in the
// frontend's health. It also reports an SQLite write-ahead log that keeps growing.

#include <memory>
#include <string>

#include "domain/settings/database_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "store/obstacles/obstacles.h"

namespace leasehold {

/// The log must outlive the result.
std::shared_ptr<Obstacles> make_obstacles(const Log& log);

class ObstacleWatch final : public Service {
  public:
    ObstacleWatch(std::shared_ptr<const Obstacles> obstacles, const DatabaseConfig& database);

    void report(FrontendStatus& status) override;

  private:
    void report_long_log(FrontendStatus& status);

    const std::shared_ptr<const Obstacles> obstacles_;
    const std::string log_file_;  ///< SQLite's write-ahead log; empty for other databases
    MonotonicTime log_was_short_;
};

}  // namespace leasehold
