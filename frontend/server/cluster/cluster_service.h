#pragma once
// This frontend's membership in the cluster. One thread keeps its row in the table `frontend`, and
// another gossips; the ClusterView comes from both. With a database in memory the frontend is
// alone, and there are no threads.

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "domain/configs.h"
#include "domain/settings/cluster_settings.h"
#include "server/cluster/gossip_loop.h"
#include "server/cluster/registration.h"
#include "server/runtime/service.h"
#include "server/sockets/answer_watch.h"
#include "threads/loop_thread.h"

namespace leasehold {

struct ClusterSetup {
    std::string name;
    std::string version;
    DatabaseConfig database;
    ClusterConfig config;
    GossipConfig gossip;  ///< gossip_config_of()
    /// This frontend's server identifiers: its IPv4 addresses, and a DUID if one is configured.
    ServerIdentifiers identifiers;
    /// The address for gossip if the configuration names none.
    std::optional<Ip> gossip_address;
    /// Written to the table configured_pool, for reports.
    std::vector<ConfiguredPool> pools;
    Random random{0};
};

/// The settings of gossip. Throws std::bad_alloc if there is no memory to hash the configuration.
GossipConfig gossip_config_of(const Configs& configs);
/// The pools of both families.
std::vector<ConfiguredPool> configured_pools(const Configs& configs);

/// How long a starting frontend waits for another one to send the list of members.
inline constexpr Duration kJoinWait = milliseconds(500);

class ClusterService final : public Service {
  public:
    /// Binds the gossip socket. An error names the address, the cause and the keyword.
    static Result<std::unique_ptr<ClusterService>> make(ClusterSetup setup, Counters& counters,
                                                        const Log& log);
    /// Ends both threads, after any heartbeat in progress has been written.
    ~ClusterService() override;

    /// Registers this frontend in the database, and may block as long as the database does. Call it
    /// before join(), and again after an error.
    Result<void> introduce();
    /// introduce() failed because a running frontend has the same name. Retrying will not help.
    bool name_is_taken() const { return name_taken_; }
    /// Replaces the setup's gossip settings and pools with those of the first revision. Call it
    /// before join().
    void start_with(const Configs& configs);
    /// Starts the threads, and waits up to kJoinWait for an answer if others are known.
    void join();
    /// From now on several threads call `answering` to learn which clients this frontend answers.
    /// `is_disabled` is true for a family that is disabled while the frontend serves the other.
    void serve_while(std::function<Answering()> answering,
                     std::function<bool(Family)> is_disabled = {});
    /// From now on the gossip thread calls `look` when a member reports another revision.
    void on_other_revision(std::function<void()> look);
    /// Gives status() the tags and refusals of the frontends, by their names. Thread-safe.
    void set_revisions(std::map<std::string, ServedRevision> revisions);

    /// Some subnet on this host's links is not served, which fails --health. Thread-safe.
    void set_misses_subnets(bool misses) { misses_subnets_ = misses; }

    const ClusterHolder& view(Family family = Family::V4) const { return views_.of(family); }
    /// The clients that all frontends trace in their logs.
    ClientTraces& traces() { return traces_; }
    /// The troubles and the epochs that the frontends tell each other.
    HealthGossip& health() { return health_; }
    /// The election of the shared addresses' holders.
    AddressGossip& addresses() { return addresses_; }
    /// The keys that gossip uses, the newest first. nullptr before join(). Thread-safe.
    const SharedValue<std::vector<Bytes>>& keys() const { return keys_; }
    /// Lets the first thread that finds the database again wake the others.
    ReconnectSchedule& reconnects() { return reconnects_; }
    /// The address and port of gossip; nullopt with a database in memory.
    std::optional<Endpoint> endpoint() const;
    /// Replaces this frontend's server identifiers, with immediate effect.
    void serve_by(ServerIdentifiers identifiers);
    /// Computes the hash and the pools. The switch also brings new timings, seeds and keys.
    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    /// Adds a trouble if frontends use different databases, the database is not durable, or the
    /// server DUID is missing.
    void report(FrontendStatus& status) override;
    /// Why the lease database cannot be used, or an empty text. Heartbeats set it too. Thread-safe.
    void set_database_error(std::string error);

    /// Records a client whose own frontend does not answer it.
    void note(const Unanswered& client);
    /// RelayWatch::note().
    void note(const RelayedMessage& relayed, MonotonicTime arrived);
    /// GossipLoop::status() and order(). Both fail with a database in memory.
    Result<ClusterStatus> status(Family family);
    /// False if the last heartbeat found no other frontend that runs or has crashed. Thread-safe.
    bool may_have_peers() const;
    /// Has the database answered lately? Thread-safe.
    bool database_answers() const;
    Result<HaAnswer> order(Family family, const std::string& server_name,
                           std::function<HaAnswer(Relationship&, MonotonicTime)> what);

    /// GossipLoop::wait_for_news(). Call it only if status() succeeds.
    void wait_for_news() { gossip_->wait_for_news(); }

    /// Registration::outdated().
    bool outdated() const { return registration_ && registration_->outdated(); }

    /// Announces that this frontend is leaving, so that the others take over its clients at once.
    void say_leaving();
    bool leave_heard() const;
    /// Marks this frontend's row as Left, and ends the registration.
    bool stop(Duration patience) override;

  private:
    ClusterService(ClusterSetup setup, const Log& log);

    Result<void> make_duid();
    Result<void> open(Counters& counters);
    void publish_alone(ServerIdentifiers identifiers);
    FrontendRow own_row();
    Answering serving() const;
    Result<void> ask_for_name();
    /// Fails if the frontend whose row has our name answers a probe.
    Result<void> ask_holder(const FrontendRow& other);
    std::string database_error() const;
    void hurry();
    Duration keep_registered();
    void spread(const ClusterNews& news);

    ClusterSetup setup_;
    const Log& log_;
    ClusterHolders views_;
    ClientTraces traces_;
    HealthGossip health_;
    AddressGossip addresses_;
    SharedValue<std::vector<Bytes>> keys_;
    std::vector<Bytes> duids_;  ///< as read at the start; later changes reach the views by gossip_

    mutable std::mutex mutex_;
    ClusterConfig config_;
    std::function<Answering()> answering_;
    std::function<bool(Family)> is_disabled_;
    std::optional<std::vector<Ip>> new_addresses_;  ///< waiting for the registration's thread
    std::optional<std::vector<ConfiguredPool>> new_pools_;  ///< likewise
    bool rewrites_pools_ = false;                           ///< `new_pools_` must be written whole
    std::function<void()> other_revision_;
    std::map<std::string, ServedRevision> revisions_;
    Registered table_;  ///< as of the last heartbeat
    MonotonicTime table_read_at_;
    std::string database_error_;
    std::atomic<bool> misses_subnets_ = false;

    LogLimiter no_keys_;
    /// The frontend with our name that ask_holder() has probed last.
    std::uint64_t asked_instance_ = 0;
    bool name_taken_ = false;

    ReconnectSchedule reconnects_;
    std::optional<Registration> registration_;
    std::optional<ClusterNews> introduced_;
    std::unique_ptr<GossipLoop> gossip_;
    std::optional<TickThread> thread_;
};

}  // namespace leasehold
