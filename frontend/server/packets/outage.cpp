#include "server/packets/outage.h"

#include "domain/clients/hook_clients.h"
#include "domain/v4/hook4.h"
#include "domain/v6/hook6.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"

namespace leasehold {

template <class Rules>
void renew_known_leases(Exchanges<Rules>& open, const ClusterView& cluster, BatchContext& context) {
    // A frontend that still has its database may have ended the lease without our knowledge.
    if (cluster.others_serve) return;
    const MonotonicTime now = context.clock();
    for (Exchange<Rules>& exchange : open) {
        if (exchange.is_done()) continue;
        if (!exchange.request.config->renewals_in_outage) return;
        const auto insists = [&](Authority authority) {
            return needs_verdict(exchange.request, authority) &&
                   failure_rules_of(*exchange.request.config, authority).drops;
        };
        if (insists(Authority::Radius) || insists(Authority::Hook)) continue;
        exchange.reply = context.view.with([&](PoolView& view) {
            return Rules::renew_in_outage(exchange.request, view.leases(), now, exchange.grants);
        });
        if (!exchange.reply) continue;
        exchange.writes = {};
        context.replies.add(exchange, context.now);
    }
}

template void renew_known_leases(Exchanges<Rules4>&, const ClusterView&, BatchContext&);
template void renew_known_leases(Exchanges<Rules6>&, const ClusterView&, BatchContext&);

}  // namespace leasehold
