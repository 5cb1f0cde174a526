#pragma once
// Shared by all handlers of lease queries: the configuration, the store thread, the counters and
// the log. Thread-safe. The referenced objects must outlive it.

#include <array>
#include <mutex>
#include <string>
#include <utility>

#include "base/log_limiter.h"
#include "domain/queries/lease_query.h"
#include "server/database/served_family.h"
#include "server/database/store_thread.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class QueryContext {
  public:
    QueryContext(ServedFamily v4, ServedFamily v6, StoreThread& desk, Counters& counters,
                 const Log& log)
        : v4_(v4), v6_(v6), desk_(desk), counters_(counters), log_(log) {}

    /// Calls read_lease_query() with the current configuration. Counts and logs a discarded query.
    std::optional<LeaseQuery> read(Family family, ByteView wire, const Arrival& arrival, bool bulk);
    std::shared_ptr<const Config> config(Family family) const {
        return of(family).config.current();
    }
    /// StoreThread::post().
    bool post(StoreThread::Job job) { return desk_.post(std::move(job)); }
    /// Counts and logs an answer.
    void sent(Family family, const QueryAnswer& answer, const Ip& to);
    /// Counts and logs a query that was invalid, met a full queue, or failed in the database.
    void not_answered(Family family, Counter counter, const std::string& why);
    /// Logs a rejected connection.
    void rejected(const Ip& from, const std::string& why);
    void listens(const std::string& where);

  private:
    const ServedFamily& of(Family family) const { return family == Family::V4 ? v4_ : v6_; }
    void tell(LogLimiter& line, LogId id, const std::string& text);

    const ServedFamily v4_, v6_;
    StoreThread& desk_;
    Counters& counters_;
    const Log& log_;
    std::mutex mutex_;
    std::array<LogLimiter, kCounters> not_answered_;  ///< indexed by Counter
    LogLimiter rejected_;
};

}  // namespace leasehold
