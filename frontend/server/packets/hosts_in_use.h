#pragma once
// Tells the rules which addresses the cluster's frontends and relays use. It runs under the pool
// view's lock.

#include "domain/clients/network.h"
#include "server/packets/exchange.h"

namespace leasehold {

/// Learns the addresses of the message's relays, and fills in Facts::in_use.
template <class Rules>
void note_hosts_in_use(const GrantRef<Rules>& ref, PoolView& view) {
    const auto& request = ref.request();
    if (request.subnet == nullptr) return;
    KnownHosts& hosts = view.known_hosts();
    Rules::for_each_address_on_way(request, [&](const Ip& address) {
        if (place_of(request, address).pool != nullptr) hosts.heard_relay(address, view.now());
    });
    Grant& grant = ref.grant();
    if (grant.question.kind == LeaseKind::Pd) return;
    const auto note = [&](const Ip& address) {
        if (hosts.contains(address, view.now())) grant.facts.in_use.push_back(address);
    };
    for (const Ip& candidate : grant.question.candidates) note(candidate);
    for (const Lease& row : grant.facts.mine) note(row.address);
}

}  // namespace leasehold
