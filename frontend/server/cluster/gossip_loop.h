#pragma once
// Runs gossip on a thread of its own: the UDP socket, the Membership and the election. Other
// threads post work to it, and read the resulting ClusterView. Sending never blocks, and incoming
// messages only update counters and the view, so no failure here stops DHCP (promise P6).

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "cluster/cluster_status.h"
#include "cluster/membership.h"
#include "server/cluster/cluster_clock.h"
#include "server/cluster/cluster_views.h"
#include "server/cluster/health_gossip.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "server/packets/unanswered_clients.h"
#include "server/runtime/shared_value.h"
#include "server/sharing/address_gossip.h"

namespace leasehold {

/// The most datagrams that are read before timers get a turn.
inline constexpr std::size_t kGossipReadMax = 64;

/// The cluster settings that a reload may change.
struct GossipConfig {
    MembershipOptions timing;
    FamilyRelationships relationships = {{Family::V4, relationships_of({}, {})}};
    std::uint16_t weight = 100;
    std::uint64_t hash = 0;  ///< of the whole configuration, for comparing with other members
    std::vector<SubnetKey> subnets;
    std::map<Family, std::string> tags;      ///< of the families that follow the database
    std::optional<MemberRevision> revision;  ///< nullopt without config-control
};

/// The loop's initial state. `self.endpoint` is replaced by the endpoint that it listens on.
struct GossipStart {
    Member self;
    std::string version;
    GossipConfig config;
    bool expects_others = false;
    ClusterClock clock;
    std::vector<Bytes> keys;
    ServerIdentifiers identifiers;
    Random random{0};
};

/// The objects and callbacks that the loop uses, from its own thread.
struct GossipNeighbours {
    ClusterHolders& views;
    Counters& counters;
    const Log& log;
    ClientTraces& traces;
    std::function<bool()> serving = [] { return true; };
    std::function<bool()> serves_partly = [] { return false; };
    std::function<bool()> has_database = [] { return true; };
    std::function<void()> joined = [] {};  ///< called when a new member joins
    /// Called when a member reports another revision than this frontend's.
    std::function<void()> other_revision = [] {};
    /// True for a family that is disabled while the frontend serves the other.
    std::function<bool(Family)> is_disabled = [](Family) { return false; };
    HealthGossip* health = nullptr;
    AddressGossip* addresses = nullptr;
};

class GossipLoop {
  public:
    /// Binds the socket; port 0 lets the system choose. With `everywhere` it binds to all
    /// addresses, but still advertises `listen`. An error names the address and the remedy.
    static Result<std::unique_ptr<GossipLoop>> open(const Endpoint& listen,
                                                    GossipNeighbours neighbours,
                                                    bool everywhere = false);
    /// Stops and joins the thread.
    ~GossipLoop();

    Endpoint endpoint() const;
    /// Probes whether a frontend named `name` runs at `there`, for a second at most. Call it only
    /// before start().
    bool answers(const std::string& name, const Endpoint& there, const std::vector<Bytes>& keys,
                 DatabaseTime database_time);
    /// Starts the thread. Call it once.
    void start(GossipStart start);

    // These are thread-safe and return at once. They take no effect before start().
    void meet(std::vector<Endpoint> seeds);
    void replace_keys(std::vector<Bytes> keys);
    void set_clock(ClusterClock clock);
    /// Set the identifiers from the `frontend` table, and this frontend's own, which the table may
    /// not have yet.
    void set_identifiers(ServerIdentifiers identifiers);
    void set_own_identifiers(ServerIdentifiers own);
    void reconfigure(GossipConfig config);
    /// Records a client whose own frontend does not answer it.
    void note(const Unanswered& client);
    /// RelayWatch::note().
    void note(const RelayedMessage& relayed, MonotonicTime arrived);
    /// Makes the loop send what is due.
    void wake();
    /// Announces that this frontend is leaving, and freezes the view.
    void leave();

    /// The cluster as this frontend sees it. Fails if the loop has not started, or does not answer
    /// within a second.
    Result<ClusterStatus> status(Family family);
    /// Runs one of Kea's ha- commands on the family's relationship that `server_name` selects (""
    /// for the only one). Fails like status(), or if there is no such relationship.
    Result<HaAnswer> order(Family family, const std::string& server_name,
                           std::function<HaAnswer(Relationship&, MonotonicTime)> what);

    /// Returns after the loop has done its next piece of work, which it does several times a
    /// second.
    void wait_for_news();

    /// Waits up to `patience` for contact with another member. Without other members it times out.
    bool wait_joined(Duration patience);
    /// True once another member knows that this frontend is leaving, or if it is alone.
    bool leave_heard() const;

  private:
    class Loop;
    explicit GossipLoop(std::unique_ptr<Loop> loop);

    std::unique_ptr<Loop> loop_;
};

}  // namespace leasehold
