#pragma once
// Maintains this frontend's row in the `frontend` table, and reads the others' gossip endpoints and
// server identifiers, the gossip keys and the database's clock. While the database is unavailable,
// the last known values stay in use (promise P6).

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/log_limiter.h"
#include "cluster/member.h"
#include "server/cluster/cluster_clock.h"
#include "server/database/reconnecting_store.h"
#include "server/observer/observer_log.h"
#include "store/registry/frontend_registry.h"

namespace leasehold {

inline constexpr Duration kBeat = seconds(3);
/// How soon a change of serving() is written.
inline constexpr Duration kServingLook = milliseconds(500);

/// The results of a heartbeat that gossip needs.
struct ClusterNews {
    ClusterClock clock;
    /// The gossip endpoints of other frontends that were seen recently.
    std::vector<Endpoint> peers;
    /// This frontend's server identifiers, all that were in the table within the last day, and the
    /// database's DUIDs.
    ServerIdentifiers identifiers;
    /// Newest first. Empty if the keys were not read this time, or reading them failed.
    std::vector<Bytes> keys;
    std::string keys_error;  ///< why reading the keys failed; otherwise empty
    /// When this instance first registered.
    DatabaseTime started_at;
    /// Only after the first heartbeat: the row that it overwrote, if a frontend with the same name
    /// and another endpoint had written that row recently.
    std::optional<FrontendRow> replaced;
    Registered table;
    MonotonicTime read_at;
};

class Registration {
  public:
    Registration(std::unique_ptr<FrontendRegistry> registry, FrontendRow own, ReconnectPlan plan,
                 std::function<MonotonicTime()> now, const Log& log, ReconnectSlot slot = {});

    /// Returns the row of another frontend with this name that may still be running (is_held()).
    Result<std::optional<FrontendRow>> holder_of_name();
    /// The gossip keys and the database's clock, which are needed to probe that frontend.
    Result<std::vector<Bytes>> keys() { return registry_->gossip_keys(); }
    const ClusterClock& clock() const { return clock_; }

    /// Writes this frontend's row and reads the others. The caller logs an error and retries.
    Result<ClusterNews> beat();
    /// Calls beat() if it is due, the state has changed, or another session has reconnected. Logs a
    /// repeated error only once. Returns nullopt unless a heartbeat succeeded.
    std::optional<ClusterNews> tick(bool serving, bool misses_clients = false);
    /// Makes the next tick write a heartbeat, for example after a member has joined. Thread-safe.
    void hurry() { hurried_ = true; }
    /// How long to wait for the next tick.
    Duration wait() const;
    /// Why the last heartbeat of tick() failed; empty if it succeeded.
    const std::string& last_error() const { return last_error_; }
    /// Makes the next heartbeat read the keys, even if that is not due.
    void read_keys_again() { keys_due_ = {}; }
    /// Makes the next tick write these identifiers, and read the keys again.
    void replace_identifiers(std::vector<Ip> identifiers);
    /// Makes the next tick write these pools, which reports use. Every heartbeat retries until that
    /// succeeds. With `by_difference` it skips the subnets whose pools it has written already.
    void replace_pools(std::vector<ConfiguredPool> pools, bool by_difference = false);
    /// If this frontend's name is new, it will dismiss one frontend that was last seen before it
    /// started, and stays silent. Call it before holder_of_name().
    void replace_dead() { replaces_dead_ = true; }
    /// Marks the row as Left. If that fails, the others still notice the departure.
    void leave();

    /// True if the schema has become too new for this release, so the frontend must exit.
    /// Thread-safe.
    bool outdated() const { return outdated_; }
    /// The last heartbeat failed on another session's lock. Thread-safe.
    bool is_locked_out() const { return is_locked_out_; }
    /// False if the last heartbeat got no answer, or none has had one for two intervals. The open
    /// sessions of idle workers do not prove that the database is up. Thread-safe.
    bool answered_lately() const;

  private:
    /// Whether a frontend at another endpoint wrote this row recently, and has not left since.
    bool is_held(const FrontendRow& row, DatabaseTime database_time) const;
    void failed(const Error& error);
    Error tell_outdated(int schema_wanted);
    void tell_conflict(const FrontendRow& other);
    void tell_settings(const std::string& lose_commits);
    void tell_standbys(const Standbys& standbys);
    ServerIdentifiers remember(const Registered& table);
    void read_keys(ClusterNews& news);
    void read_duids();
    void write_pools();
    void dismiss_predecessor(const Registered& table);

    std::unique_ptr<FrontendRegistry> registry_;
    FrontendRow own_;
    ReconnectPlan plan_;
    std::function<MonotonicTime()> now_;
    const Log& log_;
    ReconnectSlot slot_;

    ClusterClock clock_;
    std::map<Ip, DatabaseTime> identifiers_;  ///< when each was last in the table
    std::vector<Bytes> duids_;
    std::string duids_error_;  ///< empty if the last read succeeded
    MonotonicTime beat_due_, keys_due_;
    std::vector<ConfiguredPool> pools_;
    bool pools_due_ = false;
    /// The pools in the database while others are due. nullopt: all must be written.
    std::optional<std::vector<ConfiguredPool>> stored_pools_;
    std::string pools_error_;     ///< empty if the last write succeeded
    DatabaseTime started_at_;     ///< from this frontend's row
    bool beaten_ = false;         ///< this instance has written its row
    std::string settings_;        ///< the settings that lose commits, as last logged
    std::string asynchronous_;    ///< why no standby is synchronous, as last logged
    std::string last_error_;      ///< empty if the last heartbeat succeeded
    bool replaces_dead_ = false;  ///< until it has done so, or has found nobody to replace
    Backoff backoff_;
    LogLimiter conflicts_;
    std::atomic<bool> hurried_ = false;
    std::atomic<bool> outdated_ = false;
    std::atomic<bool> is_locked_out_ = false;
    std::atomic<std::int64_t> answered_at_us_ = 0;  ///< 0 if never, or after a failure
};

}  // namespace leasehold
