#pragma once
// Looks after the servers of the frontend's databases. Every few seconds a thread asks those
// servers of the lease database that the frontend does not use. So the frontend reports an old
// primary that takes writes, and leaves one. At a reload, this service passes on new passwords.

#include <memory>
#include <optional>
#include <vector>

#include "domain/settings/process_settings.h"
#include "server/observer/observer_log.h"
#include "server/runtime/service.h"
#include "store/servers/shared_database.h"
#include "threads/loop_thread.h"

namespace leasehold {

/// Calls share_database() for each database of the frontend. Keep the result until it ends.
std::vector<std::shared_ptr<SharedDatabase>> share_databases(const ProcessSettings& process,
                                                             const std::string& frontend);

class ServerWatch final : public Service {
  public:
    /// The log must outlive this object.
    ServerWatch(DatabaseConfig lease_database, const Log& log);
    ~ServerWatch() override;

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;
    /// Asks the servers now. Thread-safe after start().
    void hurry() {
        if (thread_) thread_->wake();
    }

  private:
    const DatabaseConfig database_;
    const std::shared_ptr<SharedDatabase> shared_;
    std::optional<TickThread> thread_;
};

}  // namespace leasehold
