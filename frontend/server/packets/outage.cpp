#include "server/packets/outage.h"

#include "domain/hooks/hook_settings.h"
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
        const auto& hook = exchange.request.config->hook;
        const bool is_strict = hook != nullptr && hook->on_failure == HookSettings::OnFailure::Drop;
        if (is_strict && !exchange.request.verdict && needs_verdict(exchange.request)) continue;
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
