#pragma once
// The gossip of a real frontend: a UDP socket, the Membership behind it, and the election that
// follows from what it believes, on a thread of their own. Everything enters by posting and leaves
// as a ClusterView. Sending never blocks, and whatever comes in is only counted or believed: no
// trouble here stops serving (promise P6).

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "cluster/cluster_status.h"
#include "cluster/membership.h"
#include "server/cluster/cluster_clock.h"
#include "server/cluster/cluster_views.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"
#include "server/packets/unanswered_clients.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

/// Datagrams read in one go; then timers have their turn.
inline constexpr std::size_t kGossipReadMax = 64;

/// What a configuration says of the cluster, as far as it may change while it runs.
struct GossipConfig {
    MembershipOptions timing;
    FamilyRelationships relationships = {{Family::V4, relationships_of({}, {})}};
    std::uint16_t weight = 100;
    std::uint64_t hash = 0;  ///< of the whole configuration: others compare it
    std::vector<SubnetKey> subnets;
};

/// What the loop needs to begin. `self.endpoint` is replaced by the one it listens on.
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

/// What the loop asks and tells; called from its thread.
struct GossipNeighbours {
    ClusterHolders& views;
    Counters& counters;
    const Log& log;
    ClientTraces& traces;
    std::function<bool()> serving = [] { return true; };
    std::function<bool()> has_database = [] { return true; };
    std::function<void()> joined = [] {};  ///< a member that was not there before
};

class GossipLoop {
  public:
    /// Binds the socket; port 0: one that the system chooses. `everywhere`: to every address of the
    /// host, and others are told this one. Error: says where and what to change.
    static Result<std::unique_ptr<GossipLoop>> open(const Endpoint& listen,
                                                    GossipNeighbours neighbours,
                                                    bool everywhere = false);
    /// Leaves no thread behind.
    ~GossipLoop();

    Endpoint endpoint() const;
    /// Before start(): does a frontend of this name answer a probe there? Takes a second at most.
    bool answers(const std::string& name, const Endpoint& there, const std::vector<Bytes>& keys,
                 DatabaseTime database_time);
    /// Begins: once.
    void start(GossipStart start);

    // Thread-safe; they return at once. Nothing happens before start().
    void meet(std::vector<Endpoint> seeds);
    void replace_keys(std::vector<Bytes> keys);
    void set_clock(ClusterClock clock);
    /// Of the table; and those that this frontend serves by, which may not be in it yet.
    void set_identifiers(ServerIdentifiers identifiers);
    void set_own_identifiers(ServerIdentifiers own);
    void reconfigure(GossipConfig config);
    /// A client of a partner that does not answer.
    void note(const Unanswered& client);
    /// RelayWatch::note().
    void note(const RelayedMessage& relayed, MonotonicTime arrived);
    /// Says that this frontend leaves; the view stays as it is from then on.
    void leave();

    /// What this frontend believes of its cluster. Error: the loop has not begun, or does not
    /// answer within a second.
    Result<ClusterStatus> status();
    /// Carries an order out (Kea's ha- commands); `server_name` says to which relationship, "" to
    /// the only one. Error: as status(), or there is no such relationship.
    Result<HaAnswer> order(const std::string& server_name,
                           std::function<HaAnswer(Relationship&, MonotonicTime)> what);

    /// Returns after the loop has done its next piece of work, which it does several times a
    /// second.
    void wait_for_news();

    /// True once another member was heard (with nobody to hear, never) within `patience`.
    bool wait_joined(Duration patience);
    /// True once somebody knows that this frontend leaves, or nobody is there to tell.
    bool leave_heard() const;

  private:
    class Loop;
    explicit GossipLoop(std::unique_ptr<Loop> loop);

    std::unique_ptr<Loop> loop_;
};

}  // namespace leasehold
