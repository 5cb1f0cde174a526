#include "server/packets/hook_step.h"

#include <utility>
#include <vector>

#include "server/packets/host_lookup.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"

namespace leasehold {
namespace {

template <class Rules>
void use_verdict(Exchange<Rules>& exchange, std::shared_ptr<const Verdict> verdict,
                 const ClusterView& cluster, Observer& observer) {
    const auto applied = apply_verdict(exchange.request, std::move(verdict), cluster.identifiers);
    if (!applied) {
        observer.malformed(*exchange.datagram, applied.error());
        exchange.next = NextStep::None;
        return;
    }
    const Election* election = cluster.election_of(exchange.request.subnet);
    exchange.pool_share = election == nullptr ? Share{} : election->share();
}

template <class Rules>
void consult(Authority authority, HookAccess* access, Exchanges<Rules>& open,
             const ClusterView& cluster, BatchContext& context) {
    if (access == nullptr) return;
    std::vector<Exchange<Rules>*> asking;
    std::vector<Consultation> batch;
    for (Exchange<Rules>& exchange : open) {
        const auto& request = exchange.request;
        if (awaits_stash(request) || !needs_verdict(request, authority)) continue;
        asking.push_back(&exchange);
        batch.push_back({exchange.datagram, &request, subnet_of_link(request)});
    }
    if (batch.empty()) return;
    access->consult(batch, context.now);
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (batch[i].verdict != nullptr) {
            use_verdict(*asking[i], std::move(batch[i].verdict), cluster, context.observer);
            continue;
        }
        context.observer.asking(authority, asking[i]->request, batch[i].question);
        context.replies.note_undecided();
        asking[i]->next = NextStep::None;
    }
    remove_done(open);
    HostLookup<Rules>::find_for_clients(open, cluster, context);
}

}  // namespace

template <class Rules>
void consult_hook(Exchanges<Rules>& open, const ClusterView& cluster, BatchContext& context) {
    if (open.empty() || !open.front().request.config->may_ask_for_verdicts()) return;
    consult(Authority::Radius, context.authorities.radius, open, cluster, context);
    consult(Authority::Hook, context.authorities.hook, open, cluster, context);
    // The hook's classes may have led from an exempt subnet to one that needs RADIUS.
    consult(Authority::Radius, context.authorities.radius, open, cluster, context);
    for (const Exchange<Rules>& exchange : open) {
        const auto& request = exchange.request;
        if (request.verdict != nullptr && !awaits_stash(request)) context.observer.advised(request);
    }
}

template void consult_hook(Exchanges<Rules4>&, const ClusterView&, BatchContext&);
template void consult_hook(Exchanges<Rules6>&, const ClusterView&, BatchContext&);

}  // namespace leasehold
