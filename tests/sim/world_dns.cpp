// The parts of a run that only the scenario `dns` has.

#include "world_state.h"

namespace leasehold::sim {

/// The first clients of DHCPv6 are the same hosts as the first clients of DHCPv4.
static constexpr unsigned kDualStackHosts = 4;

void World::name_clients() {
    for (unsigned i = 0; i < kDualStackHosts; ++i) {
        clients_[scenario_.clients + i]->share_hardware_with(*clients_[i]);
    }
    for (const auto& client : clients_) rename_host(*client);
}

void World::rename_host(const Client& client) {
    const std::string name = dns_->draw_name();
    for (const auto& one : clients_) {
        if (one->hwaddr() != client.hwaddr()) continue;
        tell(one->name() + " is called " + name);
        one->set_hostname(name);
    }
}

void World::trouble_dns() {
    if (!database_.faults_on) return;
    dns_->trouble();
    for (const auto& client : clients_) {
        if (!happens(scenario_.client_renames)) continue;
        result_.counts.add("renames");
        rename_host(*client);
    }
}

/// Abandoned leases may still be expiring, so the keepers get some time to catch up with them.
void World::check_dns() {
    constexpr unsigned kSecondsMax = 30;
    auto fault = dns_->disagreement(database_.rows);
    for (unsigned waited = 0; fault && waited < kSecondsMax && !oracle_.verdict(); ++waited) {
        const DatabaseTime end = timeline_.now() + seconds(1);
        while (timeline_.step(end)) {
        }
        fault = dns_->disagreement(database_.rows);
    }
    result_.counts.add("DNS names excused", dns_->excused_names());
    if (fault) oracle_.broken("DNS: long after the faults " + *fault);
}

}  // namespace leasehold::sim
