#pragma once
// Everything that one run consists of. world.cpp connects the parts and checks them, and
// world_faults.cpp makes them fail.

#include <memory>
#include <string>
#include <vector>

#include "answer_book.h"
#include "failover/failovers.h"
#include "hardships/starvation_watch.h"
#include "lease_book.h"
#include "node.h"
#include "world.h"

namespace leasehold::sim {

inline constexpr DatabaseTime kRunStart{1'700'000'000'000'000};
inline constexpr Duration kFaultsLast = seconds(180);

inline std::string name_of_node(unsigned number) { return "f" + std::to_string(number); }

class World {
  public:
    World(const Scenario& scenario, std::uint64_t seed, const RunOptions& options);
    RunResult run();

  private:
    void add_nodes_and_clients();
    void add_client(std::vector<LeaseKind> wishes);
    void start_node(unsigned number);
    void end_node(unsigned number);
    void kill_node(unsigned number);
    void every_second();
    void trouble_database();
    void trouble_gossip();
    void correct_clock();
    void trouble_links();
    void trouble_frontend(unsigned number);
    void thaw_node(unsigned number);
    void trouble_clients();
    void change_delegated_length();
    void begin_hardships();
    void begin_failovers();
    void back_up();
    void lose_database(DatabaseCopy backup);
    void ask_greedily(unsigned turn);
    void name_clients();
    void rename_host(const Client& client);
    void trouble_dns();
    void check_dns();
    void start_writers();
    void make_room();
    void check_revisions();
    void stop_faults();
    void check();
    void check_hardships(const std::vector<Lease>& rows);
    void check_views();
    void check_holders();
    std::vector<Client*> first_clients(std::size_t count) const;
    Configs configs() const { return {config_.current(), config6_.current()}; }
    bool views_should_agree() const;
    void transmit(unsigned client, const Saying& saying);
    void send(const Saying& saying, const Message& message);
    void to_holder(const Saying& saying, const Datagram& datagram);
    void to_node(unsigned number, Datagram datagram);
    void to_client(unsigned from, const Outgoing& outgoing);
    /// Delivers after the network's delay, perhaps twice, perhaps never.
    void through_network(std::function<void()> deliver);
    void tell(const std::string& what);
    bool happens(unsigned per_mille) {
        return database_.faults_on && random_.chance(per_mille, 1000);
    }
    Duration up_to(std::int64_t seconds_max) {
        return milliseconds(1 + static_cast<std::int64_t>(
                                    random_.below(static_cast<std::uint64_t>(seconds_max) * 1000)));
    }

    const Scenario scenario_;
    Layout layout_;
    RunOptions options_;
    Random random_;
    RunResult result_;
    Timeline timeline_{kRunStart};
    Oracle oracle_;
    AnswerBook answers_{result_.counts};
    LeaseBook leases_{scenario_, layout_, oracle_, result_.counts, result_.samples};
    GossipOracle gossip_oracle_{timeline_, result_.counts};
    StarvationWatch starvation_;
    std::shared_ptr<SubscriberWorld> subscriber_;
    SimDatabase database_;
    ConfigHolder config_, config6_;
    /// One seed of four: each frontend is alone, as P6 allows; of those, every other time they
    /// know each other's identifiers, so that all answer every REQUEST.
    bool gossips_, shared_identifiers_;
    unsigned packet_lost_;
    GossipNetwork gossip_;
    std::optional<DnsWorld> dns_;
    std::optional<RevisionWorld> revisions_;
    std::optional<Failovers> failovers_;
    std::optional<HostsInPools> hosts_;
    std::optional<SharedLink> link_;
    Surroundings surroundings_;
    std::uint16_t visitors_ = 0;
    std::vector<std::unique_ptr<Client>> clients_;
    std::size_t honest_ = 0;  ///< the clients after so many decline every address
    std::vector<std::unique_ptr<Node>> nodes_;
    std::vector<unsigned> lives_;  ///< changes when one starts or ends
};

}  // namespace leasehold::sim
