#include "server/packets/rules6.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/overlap.h"
#include "domain/v6/candidates6.h"
#include "domain/v6/engine6_rules.h"
#include "server/database/pool_refresh.h"
#include "server/packets/pool_search.h"

namespace leasehold {
namespace {

/// Marks addresses as taken whose claims failed for a reason that the facts do not show.
void mark_lost_as_taken(const std::vector<Ip>& lost, Facts& facts) {
    for (const Ip& address : lost) {
        // Another frontend may have given it to this client since. If that one has another revision
        // of the shared network, the row has another owner key, and is not among `mine`.
        const auto own = std::ranges::find(facts.mine, address, &Lease::address);
        const Lease* row = own != facts.mine.end() ? &*own : facts.at(address);
        if (row != nullptr && facts.claimed_since_arrival(*row)) continue;
        // A row at the address explains one failure, but not two. Even the client's own row does,
        // because a tool may have changed its user_context.
        if (row != nullptr && std::ranges::count(lost, address) == 1) continue;
        mark_as_taken(address, facts);
    }
}

/// Charges a conflict to the association whose claim failed. If the store does not say which one,
/// then after kAttemptsMax conflicts the new leases give up, and next the renewals. So the rounds
/// always end with a reply.
void count_conflict(Exchange<Rules6>& exchange, const std::optional<Ip>& address) {
    std::vector<Grant>& grants = exchange.grants;
    const auto loser = std::ranges::find_if(grants, [&](const Grant& grant) {
        return claims_lease(grant) && grant.event.address == address;
    });
    if (loser != grants.end()) {
        loser->gave_up = ++loser->losses >= kLossesOfGrantMax;
        return;
    }
    if (++exchange.state.conflicts < kAttemptsMax) return;
    const auto is_new = [](const Grant& grant) { return grant.event.kind == EventKind::Allocated; };
    const bool any_new = std::ranges::any_of(grants, is_new);
    for (Grant& grant : grants) {
        if (any_new ? is_new(grant) : claims_lease(grant)) grant.gave_up = true;
    }
}

/// A slot may still be free then, so the client should ask again rather than get a status.
bool lost_races_for_slots(const Grant& grant) {
    return grant.event.kind == EventKind::LostRace && grant.losses < kLossesOfGrantMax &&
           !grant.question.limited_classes.empty();
}

/// True if the grant gives an address or prefix that the frontend has chosen from a pool in doubt.
bool is_new_address_in_doubt(const Request6& request, std::size_t index, const Grant& grant) {
    if (!grant.facts.doubt_ends_at) return false;
    const Ip& address = grant.event.address;
    const bool is_offer = request.packet.type == MessageType6::Solicit;
    return got_address(grant) && (is_offer || !names_address(request.ias[index], address)) &&
           !std::ranges::contains(grant.facts.mine, address, &Lease::address) &&
           !Rules6::is_reserved_for_sender(request, address);
}

}  // namespace

Result<Request6> Rules6::read(const Datagram& datagram, const Config& config,
                              const ServerIdentifiers& identifiers) {
    return decode6(datagram.wire).and_then([&](Packet6 packet) {
        return read_request6(std::move(packet), datagram.arrival, config, identifiers,
                             datagram.verdict);
    });
}

/// A message without associations still needs one grant, to carry its event.
std::size_t Rules6::grants_of(const Request6& request) {
    return std::max<std::size_t>(request.ias.size(), 1);
}

Question Rules6::ask(const Request6& request, std::size_t index, const PoolView& view,
                     unsigned attempt, Share share) {
    return leasehold::ask(request, index, view, attempt, share);
}

HostQuestion Rules6::ask_hosts(const Request6& request, std::size_t index, const Grant& grant) {
    if (request.ias.empty()) return {};
    return leasehold::ask_hosts(request, index, grant.question, grant.facts);
}

std::optional<Reply6> Rules6::decide(const Request6& request, std::span<Grant> grants,
                                     Writes& writes) {
    Decision6 decision = leasehold::decide(request, grants.first(request.ias.size()));
    if (decision.event) {
        for (Grant& grant : grants) grant.event = *decision.event;
    }
    for (Grant& grant : grants) {
        if (!grant.gave_up || grant.event.kind != EventKind::PoolExhausted) continue;
        grant.event = {EventKind::LostRace, {}, "every round was lost"};
        grant.wants_more_candidates = false;
    }
    if (std::ranges::any_of(grants, lost_races_for_slots)) {
        writes = {};
        return give_up(request, grants);
    }
    writes = std::move(decision.writes);
    return std::move(decision.reply);
}

/// For RELEASE, DECLINE, registrations, and lost races for slots. They get no reply, so that the
/// client asks again: any reply would end its retransmissions (RFC 9915 §18.2.10.2).
std::optional<Reply6> Rules6::give_up(const Request6&, std::span<Grant> grants) {
    for (Grant& grant : grants) {
        grant.event = {EventKind::LostRace, grant.event.address, "every round was lost"};
    }
    return std::nullopt;
}

std::optional<Reply6> Rules6::renew_in_outage(const Request6& request, const KnownLeases& known,
                                              MonotonicTime now, std::vector<Grant>& grants) {
    std::vector<Event> events;
    auto reply = leasehold::renew_in_outage(request, known, now, events);
    if (!reply) return std::nullopt;
    grants.assign(events.size(), Grant());
    for (std::size_t i = 0; i < events.size(); ++i) grants[i].event = std::move(events[i]);
    return reply;
}

bool Rules6::lets_server_choose(const Request6& request) { return asks_for_leases(request); }

bool Rules6::renews(const Request6& request) {
    const MessageType6 type = request.packet.type;
    const auto names_one = [](const Ia& ia) {
        return ia.addresses.size() == 1 && !ia.addresses.front().address.is_unspecified();
    };
    return (type == MessageType6::Renew || type == MessageType6::Rebind) && !request.ias.empty() &&
           std::ranges::all_of(request.ias, names_one);
}

std::optional<std::uint8_t> Rules6::length_of_lease_at(const Request6& request, LeaseKind kind,
                                                       const Ip& address) {
    if (kind == LeaseKind::Na) return 128;
    const Pool* pool = leasehold::place_of(request, kind, address).pool;
    return pool != nullptr ? std::optional(pool->length()) : std::nullopt;
}

bool Rules6::is_reserved_for_sender(const Request6& request, const Ip& address) {
    return request.host != nullptr &&
           std::ranges::count(request.host->prefixes, address, &Prefix::address) > 0;
}

bool Rules6::is_on_unknown_local_link(const Request6& request) {
    return request.packet.relays.empty() && !is_on_closed_link(request);
}

Possession Rules6::possession_of(const Request6& request, std::size_t index, const Ip& address) {
    const Ia& ia = request.ias[index];
    const auto named = std::ranges::find(ia.addresses, address, &IaAddress::address);
    if (named == ia.addresses.end()) return Possession::None;
    const MessageType6 type = request.packet.type;
    if (type == MessageType6::Request) return Possession::Wanted;
    // After a change of delegated-len, the pool's prefix at that address is another one.
    const bool is_unit = length_of_lease_at(request, kind_of(ia), address) == named->length;
    const bool extends = type == MessageType6::Renew || type == MessageType6::Rebind;
    return is_unit && extends ? Possession::InUse : Possession::None;
}

PoolPlace Rules6::place_of(const Request6& request, LeaseKind kind, const Ip& address) {
    return leasehold::place_of(request, kind, address);
}

bool Rules6::leave_for_ping(Exchange<Rules6>& exchange, BatchContext& context) {
    const std::vector<PingAnswer>& pings = exchange.datagram->pings;
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        const Grant& grant = exchange.grants[i];
        const Ip& address = grant.event.address;
        if (!is_new_address_in_doubt(exchange.request, i, grant) || !context.wait_for_ping ||
            std::ranges::contains(pings, address, &PingAnswer::address)) {
            continue;
        }
        if (pings.size() >= kPingsMax) {
            exchange.reply = give_up(exchange.request, exchange.grants);
            exchange.writes = {};
            return false;
        }
        Datagram message = *exchange.datagram;
        message.first_seen = false;
        message.verdict = exchange.request.verdict;
        if (!context.wait_for_ping(message, {address, {.enabled = true}})) return false;
        context.observer.pinging(exchange.request, address);
        return true;
    }
    return false;
}

std::optional<Ip> Rules6::chosen_offer(const Request6& request, std::size_t index) {
    return leasehold::chosen_offer(request, index);
}

std::vector<OpenSubnet> Rules6::open_subnets(const Request6& request, std::size_t index) {
    return leasehold::open_subnets(request, kind_of(request.ias[index]));
}

Bytes Rules6::owner_of(const Request6& request, std::size_t index) {
    return leasehold::owner_of(request, index);
}

Outgoing Rules6::outgoing(const Reply6& reply) {
    return {encode(reply.packet), reply.destination, reply.destination_port, reply.interface,
            reply.source};
}

std::optional<Ip> Rules6::choose_likely_address(const GrantRef<Rules6>& ref, const PoolView& view) {
    Grant& grant = ref.grant();
    std::vector<Ip>& candidates = grant.question.candidates;
    const Ip& chosen = grant.event.address;
    if (ref.exchange.repeats_for_lack && got_address(grant) &&
        !view.held_offers().held_for_other(chosen, ref.owner(), view.now())) {
        // This grant keeps its address, and leaves the probes to the grant that lacks one.
        std::erase(candidates, chosen);
        candidates.insert(candidates.begin(), chosen);
        return chosen;
    }
    if (asks_for_offer(ref.request()) && !candidates.empty() && grant.attempt == 0) {
        return candidates.front();
    }
    // Even a REQUEST or RENEW gets another address if the one that it names is taken.
    return first_probe(ref.request(), ref.index, grant.question);
}

bool Rules6::charge_conflict_to_grants(Exchange<Rules6>& exchange, const Outcome& outcome) {
    if (outcome.lost) {
        exchange.state.lost.push_back(*outcome.lost);
        for (const Claim& claim : exchange.writes.claims) {
            if (claim.lease.address == outcome.lost) exchange.state.refused = space_of(claim.lease);
        }
    }
    if (std::ranges::none_of(exchange.grants, claims_lease)) return false;
    count_conflict(exchange, outcome.lost);
    return true;
}

Result<void> Rules6::learn_from_conflicts(Exchanges<Rules6>& open, BatchContext& context) {
    std::vector<Prefix> refused;
    std::vector<GrantRef<Rules6>> losers;
    for (Exchange<Rules6>& exchange : open) {
        const auto wanted = std::exchange(exchange.state.refused, std::nullopt);
        if (!wanted) continue;
        refused.push_back(*wanted);
        for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
            if (exchange.grants[i].event.address == wanted->address)
                losers.push_back({exchange, i});
        }
    }
    if (refused.empty()) return {};
    const auto overlaps = learn_overlaps(context.store, refused, context.view);
    if (!overlaps) return std::unexpected(overlaps.error());
    if (!*overlaps) return {};
    // A pool with one lease of another prefix length usually has more, so read the pool.
    PoolSearch<Rules6> search(context);
    for (const GrantRef<Rules6>& ref : losers) {
        if (auto read = search.refresh(ref); !read) return read;
    }
    return {};
}

Result<void> Rules6::read_replaced_leases(std::span<const GrantRef<Rules6>> grants,
                                          BatchContext& context) {
    std::vector<Question> questions;
    std::vector<Facts*> incomplete;
    for (const GrantRef<Rules6>& ref : grants) {
        Grant& grant = ref.grant();
        std::vector<Ip> unread = unread_replaced_leases(grant);
        if (unread.empty()) continue;
        questions.push_back({grant.question.kind, grant.question.client, 0, {}, std::move(unread)});
        incomplete.push_back(&grant.facts);
    }
    if (questions.empty()) return {};
    auto answers =
        context.timed(DatabaseCall::Read, [&] { return context.store.look_up(questions); });
    if (!answers) return std::unexpected(answers.error());
    for (std::size_t i = 0; i < incomplete.size(); ++i) {
        std::ranges::move((*answers)[i].at_candidates,
                          std::back_inserter(incomplete[i]->at_candidates));
    }
    return {};
}

void Rules6::mark_overlaps_as_taken(const GrantRef<Rules6>& ref, const PoolView& view) {
    const std::vector<Ip>& lost = ref.exchange.state.lost;
    // The database checks the first claim itself. An ADVERTISE claims nothing, so check it here.
    if (lost.empty() && !asks_for_offer(ref.request())) return;
    Grant& grant = ref.grant();
    const std::vector<Ip> overlapped = overlapped_candidates(ref.request(), ref.index, grant, view);
    mark_lost_as_taken(lost, grant.facts);
    for (const Ip& address : overlapped) mark_as_taken(address, grant.facts);
}

Result<bool> Rules6::find_excluded_links(const GrantRef<Rules6>& ref, BatchContext& context) {
    constexpr std::size_t kPrefixesMax = 8;  // for each pool
    Exchange<Rules6>& exchange = ref.exchange;
    if (context.hosts == nullptr || ref.grant().question.kind != LeaseKind::Na ||
        std::exchange(exchange.state.asked_for_links, true)) {
        return false;
    }
    HostQuestion question{{}, ids_with_stored_hosts(exchange.request), {}};
    std::vector<ExcludedLink> links;
    for (const OpenSubnet& each : ref.open_subnets()) {
        const std::vector<ExcludedLink>& configured = each.subnet->excluded_links;
        links.insert(links.end(), configured.begin(), configured.end());
        context.view.with([&](const PoolView& view) {
            for (const Pool& pool : each.pools) {
                std::ranges::copy(view.misfits().overlapping(pool.range, kPrefixesMax),
                                  std::back_inserter(question.addresses));
            }
        });
    }
    if (question.empty()) return false;
    const auto answers = context.hosts->look_up(kFamily, {&question, 1});
    if (!answers) return std::unexpected(answers.error());
    const std::size_t configured_count = links.size();
    for (const Reservation& host : answers->front()) {
        for (std::size_t i = 0; i < host.excluded.size(); ++i) {
            if (host.excluded[i]) links.push_back({host.prefixes[i], *host.excluded[i]});
        }
    }
    if (links.size() == configured_count) return false;
    sort_links(links);
    exchange.request.excluded_links = std::move(links);
    exchange.state.lost.clear();
    return true;
}

}  // namespace leasehold
