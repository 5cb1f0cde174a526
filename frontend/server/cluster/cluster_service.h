#pragma once
// This frontend's part in the cluster, as one object: its row in the `frontend` table and its
// gossip, each on a thread of its own, and the ClusterView that follows from both. A database in
// memory makes a cluster of one, without threads.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "domain/configs.h"
#include "server/cluster/gossip_loop.h"
#include "server/cluster/registration.h"
#include "server/runtime/tick_thread.h"
#include "server/sockets/answer_watch.h"

namespace leasehold {

struct ClusterSetup {
    std::string name;
    std::string version;
    DatabaseConfig database;
    ClusterConfig config;
    GossipConfig gossip;  ///< gossip_config_of()
    /// By what clients will name this frontend: its addresses of DHCPv4, and a DUID if it is
    /// configured.
    ServerIdentifiers identifiers;
    /// Where it gossips if the configuration does not say.
    std::optional<Ip> gossip_address;
    /// What it will serve from, for reports.
    std::vector<ConfiguredPool> pools;
    Random random{0};
};

/// The settings of gossip. Throws std::bad_alloc if there is no memory to hash the configuration.
GossipConfig gossip_config_of(const Configs& configs);
/// What reports count against: the pools of both families.
std::vector<ConfiguredPool> configured_pools(const Configs& configs);

/// The part of a configuration that the cluster takes while it runs.
struct ClusterChange {
    ClusterConfig config;
    GossipConfig gossip;
    std::vector<ConfiguredPool> pools;
};

/// How long a start waits for another frontend to tell who is there.
inline constexpr Duration kJoinWait = milliseconds(500);

class ClusterService {
  public:
    /// Binds the gossip socket. Error: where, why, and which keyword says so.
    static Result<std::unique_ptr<ClusterService>> make(ClusterSetup setup, Counters& counters,
                                                        const Log& log);
    /// Ends both threads; waits for a beat that runs.
    ~ClusterService();

    /// Registers this frontend: once, before join(). Error: the database's; try again. May block as
    /// long as the database does.
    Result<void> introduce();
    /// introduce() failed since another frontend has this one's name, and lives: that will not
    /// pass.
    bool name_is_taken() const { return name_taken_; }
    /// Starts the threads, and waits up to kJoinWait for an answer if others are known.
    void join();
    /// `answering` says from now on whom this frontend answers; called from several threads.
    void serve_while(std::function<Answering()> answering);

    const ClusterHolder& view(Family family = Family::V4) const { return views_.of(family); }
    /// The devices whose decisions are logged, here and by the others.
    ClientTraces& traces() { return traces_; }
    /// Who finds the database again calls the registration, and the other way round.
    ReconnectSchedule& reconnects() { return reconnects_; }
    /// Where gossip is heard; nothing: a cluster of one.
    std::optional<Endpoint> endpoint() const;
    /// By what clients name this frontend now; it is ours at once.
    void serve_by(ServerIdentifiers identifiers);
    /// The step of a reload that can fail, as gossip_config_of() does. Changes nothing.
    ClusterChange prepare(const Configs& configs) const;
    /// Takes new timings, seeds, keys and pools.
    void reconfigure(ClusterChange change);

    /// A client of a partner that does not answer.
    void note(const Unanswered& client);
    /// RelayWatch::note().
    void note(const RelayedMessage& relayed, MonotonicTime arrived);
    /// GossipLoop::status() and order(). A cluster of one has neither.
    Result<ClusterStatus> status();
    /// Has the database answered lately? Thread-safe.
    bool database_answers() const;
    Result<HaAnswer> order(const std::string& server_name,
                           std::function<HaAnswer(Relationship&, MonotonicTime)> what);

    /// GossipLoop::wait_for_news(); where status() has an answer.
    void wait_for_news() { gossip_->wait_for_news(); }

    /// Registration::outdated().
    bool outdated() const { return registration_ && registration_->outdated(); }

    /// Says that this frontend leaves. Its clients go to others as soon as they hear.
    void say_leaving();
    bool leave_heard() const;
    /// Marks the row Left and ends the registration within `patience`. False: it still waits for
    /// the database.
    bool end(Duration patience);

  private:
    ClusterService(ClusterSetup setup, const Log& log);

    Result<void> make_duid();
    Result<void> open(Counters& counters);
    void publish_alone(ServerIdentifiers identifiers);
    FrontendRow own_row();
    Answering serving() const;
    Result<void> ask_for_name();
    /// Error: that frontend, whose row has our name, lives.
    Result<void> ask_holder(const FrontendRow& other);
    void hurry();
    Duration keep_registered();
    void spread(const ClusterNews& news);

    ClusterSetup setup_;
    const Log& log_;
    ClusterHolders views_;
    ClientTraces traces_;
    std::vector<Bytes> duids_;  ///< as introduced; later the view has them

    mutable std::mutex mutex_;
    ClusterConfig config_;
    std::function<Answering()> answering_;
    std::optional<std::vector<Ip>> new_addresses_;          ///< to be written
    std::optional<std::vector<ConfiguredPool>> new_pools_;  ///< likewise

    RareLine no_keys_;
    std::uint64_t asked_instance_ =
        0;  ///< whose row has our name, and who was asked whether it lives
    bool name_taken_ = false;

    ReconnectSchedule reconnects_;
    std::optional<Registration> registration_;
    std::optional<ClusterNews> introduced_;
    std::unique_ptr<GossipLoop> gossip_;
    std::optional<TickThread> thread_;
};

}  // namespace leasehold
