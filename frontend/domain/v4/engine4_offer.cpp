// Offers that are taken, and those that are written to the database (written_offers.h).

#include "domain/clients/classify.h"
#include "domain/clients/reply_settings.h"
#include "domain/lease_marks.h"
#include "domain/v4/engine4_rules.h"
#include "domain/v4/owner.h"
#include "domain/v4/reply4.h"
#include "domain/v4/reply_options.h"

namespace leasehold {

std::optional<Ip> chosen_offer(const Request4& request) {
    if (request.type != MessageType4::Request || reason_for_silence(request) ||
        request_state(request) != RequestState4::Selecting) {
        return std::nullopt;
    }
    return named_address(request);
}

bool shares_offer(const Request4& request) {
    return request.last_resort && request.type == MessageType4::Discover && !request.bootp &&
           !wishes_rapid_commit(request);
}

bool takes_open_offer(const Request4& request, const Lease& row) {
    if (!is_open_offer(row)) return false;
    return request.last_resort == row.address || request.pinged_resort == row.address ||
           chosen_offer(request) == row.address;
}

Writes offer_writes(const Request4& request, const Facts& facts, const Ip& address,
                    const OfferLifetime& lifetime) {
    const Lease* own = own_row(request, facts);
    if (own != nullptr && is_live(*own, facts)) return {};
    // A host may have its lease of the reserved address under another client identifier.
    const Lease* there = facts.at(address);
    const bool is_leased = there != nullptr && is_live(*there, facts) && !is_open_offer(*there);
    if (is_leased && is_clients_own(*there, request)) return {};
    Writes writes;
    Lease lease = new_lease(request, address, facts);
    lease.valid_lifetime = lifetime.seconds;
    // The row looks like a lease, but the name must not reach DNS before the client requests it.
    lease.fqdn_forward = lease.fqdn_reverse = false;
    writes.changes = let_go_of_others(request, lease, facts);
    writes.claims.push_back({std::move(lease), /*offers=*/true, /*open=*/lifetime.automatic});
    // The row would revive the slots of the client's earlier lease of this address.
    writes.claims.back().frees_other_slots = !is_unlimited(facts);
    return writes;
}

bool commits_at_once(const Request4& request) {
    if (request.type != MessageType4::Discover) return false;
    return request.bootp || wishes_rapid_commit(request);
}

bool prefers_v6_only(const Request4& request, const PoolPlace& place) {
    if (request.type != MessageType4::Discover || request.bootp ||
        !asks_for(request.packet, option4::kV6OnlyPreferred)) {
        return false;
    }
    const ReplySettings settings(request, place);
    const OptionLayers layers = settings.layers();
    return layers.find(option4::kV6OnlyPreferred) != nullptr &&
           !layers.is_never_sent(option4::kV6OnlyPreferred);
}

Decision4 offer_v6_only(const Request4& request, const PoolPlace& place) {
    Decision4 decision = silence({EventKind::V6Only, {}, {}});
    decision.reply = v6_only_offer_of(request, place);
    return decision;
}

bool is_written_offer(const Lease& row, const Request4& request) {
    const PoolPlace place = place_of(request, row.address);
    return row.valid_lifetime == offer_lifetime_of(request, *place.subnet).seconds &&
           row.valid_lifetime < lifetimes_of(request, place).min;
}

}  // namespace leasehold
