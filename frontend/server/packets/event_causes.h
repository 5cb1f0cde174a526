#pragma once
// Attaches each exchange's messages to its writes, for the lease events that they make. One
// worker's thread uses it.

#include <memory>
#include <span>

#include "domain/events/lease_event.h"
#include "server/packets/exchange.h"
#include "store/lease_store.h"

namespace leasehold {

/// Sets the cause of `writes[i]` from `exchanges[i]`, as far as the store's events need it.
template <class Rules>
Result<void> add_event_causes(LeaseStore& store, std::span<Exchange<Rules>* const> exchanges,
                              std::span<Writes> writes) {
    const Result<EventNeeds> needs = store.event_needs(Rules::kFamily);
    if (!needs) return std::unexpected(needs.error());
    if (*needs == EventNeeds::Nothing) return {};
    for (std::size_t i = 0; i < exchanges.size(); ++i) {
        const Exchange<Rules>& exchange = *exchanges[i];
        auto cause = std::make_shared<EventCause>();
        cause->query = exchange.datagram->wire;
        if (*needs == EventNeeds::QueryAndReply && exchange.reply) {
            cause->reply = Rules::outgoing(*exchange.reply).wire;
        }
        cause->arrival = exchange.datagram->arrival;
        cause->classes.assign(exchange.request.classes.begin(), exchange.request.classes.end());
        writes[i].cause = std::move(cause);
    }
    return {};
}

}  // namespace leasehold
