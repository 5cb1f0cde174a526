#pragma once
// Queries the hosts-databases in order. While one is down, lookups fail at once, and one worker at
// a time retries it with growing waits, so the others keep serving clients that do not need it. All
// workers share a HostWatch, and each has its own HostDatabases.

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/log_limiter.h"
#include "base/trouble.h"
#include "domain/settings/process_settings.h"
#include "server/database/database_wait.h"
#include "server/database/reconnecting_store.h"
#include "server/observer/observer_log.h"
#include "store/hosts/sql_host_store.h"

namespace leasehold {

/// Tracks the availability of one hosts database for all workers. Thread-safe.
class HostWatch {
  public:
    HostWatch(std::string name, ReconnectPlan plan, const Log& log, std::function<void()> gave_up);

    /// Returns the last error until a retry is due, or nullopt if the caller may send a query.
    std::optional<Error> away(MonotonicTime now);
    void answered();
    /// Records a failed query. Returns the error, prefixed with the database's name.
    Error failed(const Error& error, MonotonicTime now);
    /// Only the lookups of clients show that the database is back, so without them the trouble ends
    /// a minute after a retry was due.
    std::optional<Trouble> trouble(MonotonicTime now);
    /// Logs a problem with a reservation's row, at most once a minute.
    void tell_row(const std::string& what, MonotonicTime now);

  private:
    std::string name_;
    ReconnectPlan plan_;
    const Log& log_;
    std::function<void()> gave_up_;
    std::mutex mutex_;
    std::optional<Error> why_;  ///< set while the database is down
    MonotonicTime next_try_;
    Backoff backoff_;
    std::uint32_t tries_ = 0;
    LogLimiter rows_;
};

class HostDatabases final : public HostStore {
  public:
    struct Database {
        std::unique_ptr<HostStore> store;
        std::shared_ptr<HostWatch> watch;
        /// The worker's leases, if they use the same session. The loss of that session takes only
        /// this worker out of service, and is not reported to `watch`.
        ReconnectingStore* leases = nullptr;
    };
    using Clock = std::function<MonotonicTime()>;

    HostDatabases(std::vector<Database> databases, Clock clock);

    Result<std::vector<std::vector<Reservation>>> look_up(
        Family family, std::span<const HostQuestion> questions) override;

  private:
    std::vector<Database> databases_;
    Clock clock_;
};

/// Checks that this user can read reservations from the database. Writes nothing.
DatabaseState look_at_hosts_database(const DatabaseConfig& database, Family family);

/// The purpose of the session on which a worker looks up reservations. It is the worker's own,
/// unless `hosts` has retry settings that the worker would not follow.
SessionPurpose purpose_of_lookups(SessionPurpose worker, const DatabaseConfig& hosts,
                                  const DatabaseConfig& leases);

/// Creates each worker's HostStore, or nullptr if no hosts database is configured. The arguments
/// must outlive the stores. `gave_up` is called from any thread when the configured retries are
/// used up.
class HostDatabasesMaker {
  public:
    HostDatabasesMaker(const ProcessSettings& process, HostsConfig current, const Log& log,
                       const std::function<void()>& gave_up);
    std::unique_ptr<HostStore> make(const SessionPurpose& worker, ReconnectingStore& leases) const;
    /// Adds a trouble for each database that does not answer.
    void report(std::vector<Trouble>& troubles, MonotonicTime now) const;

  private:
    DatabaseConfig lease_database_;
    std::vector<DatabaseConfig> databases_;
    std::vector<std::shared_ptr<HostWatch>> watches_;
    HostsConfig current_;
};

}  // namespace leasehold
