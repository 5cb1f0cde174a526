#pragma once
// A simulated frontend: a worker that answers both families on a fiber, with real Responders and
// PoolViews, a second fiber that keeps house, and its part of the cluster. Destroying it is its
// death: what it had sent to the database still arrives there.

#include <memory>
#include <optional>

#include "cluster_part.h"
#include "dns/keeper_part.h"
#include "events/reader_part.h"
#include "failover/gated_store.h"
#include "hardships/hosts_in_pools.h"
#include "revisions/revision_part.h"
#include "server/packets/responder.h"
#include "server/queues/lanes.h"

namespace leasehold::sim {

/// Counts what the rules see; the logs of a simulated frontend.
class CountingObserver : public Observer {
  public:
    explicit CountingObserver(Counts& counts) : counts_(counts) {}

    void received(const Datagram&) override { counts_.add("packets received"); }
    void malformed(const Datagram&, const Error&) override { counts_.add("malformed"); }
    void decided(const Request& request, const Event& event) override;
    void sent(const Request&, const Reply4&, Duration) override {}
    void sent(const Request&, const Reply6&, Duration) override {}
    void refused(const Request&, const std::string&) override { counts_.add("refused"); }
    void store_failed(Family, const Error&, std::size_t) override {}
    void asked(DatabaseCall, Duration, bool) override {}
    void conflict(const Request& request) override {
        counts_.add(request.config->family, "conflicts");
    }
    void batch(std::size_t size) override;
    void ping_skipped(const Request&, const Ip&) override {}

  private:
    Counts& counts_;
};

/// What all frontends of a run share.
struct Surroundings {
    SimDatabase& database;
    Timeline& timeline;
    const Scenario& scenario;
    Oracle& oracle;
    Counts& counts;
    /// As they are in the file now: DHCPv6's may change while frontends run.
    const ConfigHolder &config, &config6;
    ClusterPart::Surroundings cluster;
    DnsWorld* dns = nullptr;                ///< nullptr: frontends run no keepers
    SubscriberWorld* subscriber = nullptr;  ///< nullptr: nobody reads events
    RevisionWorld* revisions = nullptr;     ///< nullptr: frontends serve the two holders above
    HostsInPools* pinged = nullptr;         ///< nullptr: frontends cannot ping
    bool repairs_failovers = false;
    bool refuses_old_primaries = true;
};

/// Who a frontend is.
struct NodeIdentity {
    unsigned number = 0, nodes = 1;
    Ip address;
    /// Whom it takes for its cluster when it does not gossip.
    ServerIdentifiers identifiers;
    bool gossips = false;
};

class Node {
  public:
    Node(const Surroundings& surroundings, Random random, NodeIdentity identity, Send send);
    /// Unwinds the fibers wherever they wait, before what they use goes.
    ~Node();
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    void deliver(Datagram datagram);
    void freeze() { process_->freeze(); }
    void thaw() { process_->thaw(); }
    bool frozen() const { return process_->frozen(); }
    /// As at SIGTERM: tells the others, answers what it has, marks its row; then calls `gone`.
    void leave(std::function<void()> gone);
    bool leaving() const { return leaving_; }
    /// The database alone does not hear it; the other frontends do.
    void cut_database(bool cut);
    void jump(Duration by) { process_->jump(by); }
    /// Its workers stand still; all else goes on.
    void mute(bool mute);
    bool is_mute() const { return mute_; }
    /// As at SIGHUP.
    void reload();
    bool has_reloaded() const { return config6_.current() == around_.config6.current(); }

    /// Only in the scenario `revisions`.
    RevisionPart& revisions() { return revisions_.value(); }

    /// nullptr if it does not gossip, or not yet.
    const Membership* membership() const { return cluster_ ? cluster_->membership() : nullptr; }

  private:
    void receive(Datagram datagram);
    /// As the reader of a real frontend: a partner that does not answer leaves clients behind.
    template <class Rules>
    void note_unanswered(const Datagram& datagram, const Config& config, const ClusterView& view);
    void serve(Fiber& fiber);
    void answer(const std::vector<Datagram>& batch);
    void read_config6() { use_config6(around_.config6.current()); }
    void use_config6(const std::shared_ptr<const Config>& config);
    void use_revision(const Configs& configs, Random cluster_random);
    void join_cluster(Random random);
    void keep_house(Fiber& fiber);
    void watch_failovers(Fiber& fiber);
    /// Tells the free maps of changed rows every few seconds, as Housekeeping does.
    void refresh_for(Fiber& fiber, Duration length);
    void session_is(bool connected);
    void reconnect_later();
    void tell_serving();
    /// As a real frontend: who does not answer what it hears does not serve.
    void keep_watching();
    void drain(unsigned looks_left, const std::function<void()>& gone);
    SimSession session(Random random, const std::shared_ptr<Fiber>& fiber);

    const Surroundings& around_;
    NodeIdentity identity_;
    Send send_;
    CountingObserver observer_;
    Lanes lanes_;
    ConfigHolder config4_, config6_;
    SharedPoolView pools_, pools6_{Family::V6};
    ClusterHolders views_;
    std::unique_ptr<Process> process_;
    std::unique_ptr<ClusterPart> cluster_;
    std::shared_ptr<Fiber> server_, housekeeper_, watcher_;
    std::shared_ptr<ServerChoice> choice_;
    std::unique_ptr<FailoverRepair> repair_;
    GatedStore store_, housekeeping_store_;
    std::optional<GatedStore> watcher_store_;
    Responder responder_;
    Responder6 responder6_;
    std::vector<std::unique_ptr<KeeperPart>> keepers_;
    std::optional<ReaderPart> reader_;
    std::optional<PingPart> pinger_;
    std::optional<RevisionPart> revisions_;
    std::optional<MonotonicTime> waiting_since_;
    DatabaseTime refreshed_;  ///< the free maps know the changes up to then
    bool mute_ = false, answers_ = true, watching_ = false;
    bool idle_ = false, connected_ = true, leaving_ = false, reading_ = true;
    bool is_watching_failovers_ = false;
};

}  // namespace leasehold::sim
