#pragma once
// The cluster side of a simulated frontend: registers in the `frontend` table, gossips, and
// publishes the views that its Responders read, as the threads for registration and gossip do in a
// real one.

#include <memory>
#include <optional>

#include "database/sim_registry.h"
#include "gossip/gossip_oracle.h"
#include "server/cluster/cluster_views.h"
#include "server/packets/unanswered_clients.h"
#include "sharing/shared_link.h"

namespace leasehold::sim {

class ClusterPart {
  public:
    struct Surroundings {
        SimDatabase& database;
        const Scenario& scenario;
        const ConfigHolder& config;  ///< of either family: what it says of the cluster is the same
        GossipNetwork& network;
        GossipOracle& oracle;
        std::function<void(const std::string&)> tell;
        SharedLink* link = nullptr;  ///< nullptr: the cluster has no shared addresses
    };

    /// Begins at once: the first beat, then gossip.
    ClusterPart(const Surroundings& around, Process& process, ClusterHolders& holders,
                Random random, std::string name, Ip address);
    ClusterPart(const ClusterPart&) = delete;
    ClusterPart& operator=(const ClusterPart&) = delete;

    /// It has heard of the others, or has waited for them: DHCP may be answered.
    bool ready() const { return ready_; }
    void set_serving(bool serving);
    /// Tells the others which revision of the configuration database this frontend serves.
    void set_revision(std::uint64_t number);
    /// `look` is called whenever gossip shows a member with another revision.
    void on_other_revision(std::function<void()> look) { other_revision_ = std::move(look); }
    /// A client of a partner that does not answer.
    void note(const Unanswered& client) { unanswered_.note(client); }
    /// Tells the others; `heard` is called when one of them knows, or after a period.
    void leave(std::function<void()> heard);
    /// Marks its row; `done` is called whether that succeeded or not.
    void deregister(std::function<void()> done);

    /// nullptr before the first beat.
    const Membership* membership() const { return peer_ ? &peer_->membership() : nullptr; }

  private:
    void keep_registered(Fiber& fiber);
    void nap(Fiber& fiber, Duration duration);
    void wake_registrar();
    void begin(const Registered& registered);
    void learn(const Registered& registered);
    void changed(const MemberEvent& event);
    /// What follows from the members: the state, what others hear of it, the view.
    void look();
    void keep_looking();
    void hold_addresses();
    void wait_until_heard(unsigned looks_left, std::function<void()> heard);

    const Surroundings around_;
    Process& process_;
    ClusterHolders& holders_;
    Random random_;
    FrontendRow row_;
    ServerIdentifiers identifiers_;
    std::unique_ptr<GossipPeer> peer_;
    std::optional<ClusterViews> views_;
    UnansweredClients unanswered_;
    std::optional<AddressHolders> address_holders_;
    /// `registered_`: the last beats were answered. Without them idle sessions prove nothing.
    bool ready_ = false, serving_ = true, registered_ = true, leaving_ = false;
    unsigned beats_failed_ = 0;
    std::optional<MemberRevision> revision_;
    std::function<void()> deregistered_, other_revision_;
    /// Wake-ups of an earlier nap are void.
    std::uint64_t naps_ = 0;
    bool napping_ = false;
    std::shared_ptr<Fiber> registrar_;
    SimRegistry registry_;
};

}  // namespace leasehold::sim
