#include "server/packets/host_lookup.h"

#include <algorithm>
#include <utility>

#include "domain/clients/hosts.h"
#include "domain/v6/engine6_rules.h"
#include "server/packets/outage.h"
#include "server/packets/rules4.h"
#include "server/packets/rules6.h"

namespace leasehold {
namespace {

/// Makes the next probes skip what is reserved for other clients.
void avoid_reserved(const GrantRef<Rules4>& ref, const HostQuestion&, PoolView& view) {
    const Facts& facts = ref.grant().facts;
    for (const Reservation& host : facts.reservations) {
        if (!host.address || !is_kept_for_other(ref.request(), *host.address, facts)) continue;
        view.held_offers().hold(*host.address, host.identifier.value, view.now() + kOfferHold);
    }
}

void avoid_reserved(const GrantRef<Rules6>& ref, const HostQuestion& asked, PoolView& view) {
    const Grant& grant = ref.grant();
    for (const Prefix& wanted : asked.prefixes) {
        for (const Prefix& reserved :
             stored_reservations_in_way(ref.request(), grant.question.kind, wanted, grant.facts)) {
            if (reserved == wanted) {
                view.held_offers().hold(wanted.address, {}, view.now() + kOfferHold);
            } else {
                view.avoid(reserved);
            }
        }
    }
}

}  // namespace

template <class Rules>
void HostLookup<Rules>::find_for_clients(Exchanges<Rules>& open, const ClusterView& cluster,
                                         BatchContext& context) {
    std::vector<Exchange<Rules>*> asking;
    std::vector<HostQuestion> questions;
    for (Exchange<Rules>& exchange : open) {
        if (exchange.request.host_question.empty()) continue;
        asking.push_back(&exchange);
        questions.push_back(exchange.request.host_question);
    }
    if (asking.empty()) return;
    const auto ask = [&]() -> Result<std::vector<std::vector<Reservation>>> {
        if (context.hosts == nullptr) return fail("no session with the hosts databases");
        return context.hosts->look_up(Rules::kFamily, questions);
    };
    auto answers = context.timed(DatabaseCall::ReadReservations, ask);
    for (std::size_t i = 0; i < asking.size(); ++i) {
        Exchange<Rules>& exchange = *asking[i];
        if (answers) exchange.hosts_found = std::move((*answers)[i]);
        const auto settled =
            settle_hosts(exchange.request, exchange.hosts_found, cluster.identifiers);
        if (settled) continue;
        context.observer.malformed(*exchange.datagram, settled.error());
        exchange.next = NextStep::None;
    }
    if (!answers) {
        // If reservations cannot be read, answer only renewals of leases that we already know.
        Exchanges<Rules> failed;
        for (Exchange<Rules>* exchange : asking) {
            failed.push_back(*exchange);
            exchange->next = NextStep::None;
            context.observer.unserved(exchange->request, answers.error());
        }
        renew_known_leases(failed, cluster, context);
        context.replies.note_undecided();
        context.observer.store_failed(Rules::kFamily, answers.error(), asking.size());
    }
    remove_done(open);
    // A global reservation may lead to other subnets, which need one more query.
    const auto asks = [](const auto& exchange) { return !exchange.request.host_question.empty(); };
    if (std::ranges::any_of(open, asks)) find_for_clients(open, cluster, context);
}

template <class Rules>
Result<void> HostLookup<Rules>::find_for_candidates(std::span<const GrantRef<Rules>> grants,
                                                    BatchContext& context) {
    if (context.hosts == nullptr) return {};
    std::vector<GrantRef<Rules>> asking;
    std::vector<HostQuestion> questions;
    for (const GrantRef<Rules>& ref : grants) {
        HostQuestion question = Rules::ask_hosts(ref.request(), ref.index, ref.grant());
        if (question.empty()) continue;
        asking.push_back(ref);
        questions.push_back(std::move(question));
    }
    if (questions.empty()) return {};
    const auto ask = [&] { return context.hosts->look_up(Rules::kFamily, questions); };
    const auto answers = context.timed(DatabaseCall::ReadReservations, ask);
    if (!answers) return std::unexpected(answers.error());
    for (std::size_t i = 0; i < asking.size(); ++i) {
        std::vector<Reservation>& known = asking[i].grant().facts.reservations;
        known.insert(known.end(), (*answers)[i].begin(), (*answers)[i].end());
    }
    context.view.with([&](PoolView& view) {
        for (std::size_t i = 0; i < asking.size(); ++i)
            avoid_reserved(asking[i], questions[i], view);
    });
    return {};
}

template struct HostLookup<Rules4>;
template struct HostLookup<Rules6>;

}  // namespace leasehold
