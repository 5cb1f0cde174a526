#pragma once
// Keeps the exchanges of one frontend from choosing the same address. An exchange holds its likely
// address in the pool view before the look-up, and releases it if the decision picks another.
// Functions that take a PoolView run under the view's lock.

#include "server/database/shared_pool_view.h"
#include "server/packets/exchange.h"

namespace leasehold {

template <class Rules>
void hold_likely_address(const GrantRef<Rules>& ref, PoolView& view, Duration length) {
    Grant& grant = ref.grant();
    grant.held = Rules::choose_likely_address(ref, view);
    if (grant.held) view.held_offers().hold(*grant.held, ref.owner(), view.now() + length);
}

/// True if the client requests an address that this frontend just offered to it, and had no lease
/// then. Such a request needs no look-up: if anything has changed, the claim conflicts, and the
/// next round reads the facts.
template <class Rules>
bool is_known_newcomer(const GrantRef<Rules>& ref, const PoolView& view) {
    // With several candidates the decision also depends on the rows of other addresses.
    const Grant& grant = ref.grant();
    if (grant.attempt > 0 || grant.question.candidates.size() > 1) return false;
    // Only the look-up finds a free slot.
    if (!grant.question.limited_classes.empty()) return false;
    const auto address = Rules::chosen_offer(ref.request(), ref.index);
    return address && view.held_offers().offered_to_newcomer(*address, ref.owner(), view.now());
}

template <class Rules>
void release_unused_holds(Exchange<Rules>& exchange, PoolView& view) {
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        Grant& grant = exchange.grants[i];
        const bool gets_one = exchange.offers_address(grant) || claims_lease(grant);
        if (grant.held && !(gets_one && grant.event.address == *grant.held)) {
            view.held_offers().let_go(*grant.held, exchange.owner(i), view.now());
        }
        grant.held.reset();
    }
}

/// Holds the addresses that the exchange offers. Returns false at the first one that is already
/// held for another client.
template <class Rules>
bool hold_offered_addresses(const Exchange<Rules>& exchange, SharedPoolView& shared,
                            Duration length) {
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        const Grant& grant = exchange.grants[i];
        if (!exchange.offers_address(grant)) continue;
        const Ip& address = grant.event.address;
        const Bytes owner = exchange.owner(i);
        const bool newcomer =
            grant.facts.mine.empty() && !Rules::is_shared_offer(exchange.request, address);
        const bool is_held = shared.with([&](PoolView& view) {
            HeldOffers& held = view.held_offers();
            if (held.held_for_other(address, owner, view.now())) return false;
            held.hold(address, owner, view.now() + length, newcomer);
            return true;
        });
        if (!is_held) return false;
    }
    return true;
}

}  // namespace leasehold
