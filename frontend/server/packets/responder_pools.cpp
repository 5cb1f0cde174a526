// Which address an exchange may go on with: one that this frontend has not just offered to another,
// that nobody uses, and, where the pools seem full, one that is left after all.

#include <algorithm>
#include <iterator>
#include <utility>

#include "domain/clients/classify.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "domain/overlap.h"
#include "domain/v4/ping_check.h"
#include "domain/v4/reserved.h"
#include "domain/v6/candidates6.h"
#include "domain/v6/engine6_rules.h"
#include "server/database/pool_refresh.h"
#include "server/packets/client_usage.h"
#include "server/packets/responder_exchange.h"

namespace leasehold {
namespace {

/// Puts a row into the facts that keeps every client from the address.
void block_candidate(const Ip& address, Facts& facts) {
    Lease row;
    row.address = address;
    row.owner = {0};  // nobody's
    row.expires_at = DatabaseTime::never();
    facts.at_candidates.insert(facts.at_candidates.begin(), row);
}

/// Does the server choose the address for this message?
bool lets_server_choose(const Request4& request) { return request.type == MessageType4::Discover; }
bool lets_server_choose(const Request6& request) { return asks_for_leases(request); }

bool is_reserved_for_sender(const Request4& request, const Ip& address) {
    return reserved_address(request) == address;
}

bool is_reserved_for_sender(const Request6& request, const Ip& address) {
    return request.host != nullptr &&
           std::ranges::count(request.host->prefixes, address, &Prefix::address) > 0;
}

}  // namespace

template <class Rules>
void ResponderBy<Rules>::after_conflict(Exchange& exchange, const Outcome& outcome) {
    view_.with([&](PoolView& view) {
        for (const Grant& grant : exchange.grants)
            view.written_offers().settle(grant.event.address);
    });
    if (Rules::kFamily == Family::V6 && outcome.lost) {
        exchange.lost.push_back(*outcome.lost);
        for (const Claim& claim : exchange.writes.claims) {
            if (claim.lease.address == outcome.lost) exchange.refused = space_of(claim.lease);
        }
    }
    if (Rules::kFamily == Family::V6 && std::ranges::any_of(exchange.grants, Exchange::claims)) {
        exchange.count_conflict(outcome.lost);
        return exchange.ask_again();
    }
    exchange.go_round_again();
    if (exchange.rounds_left > 0) return;
    exchange.reply = Rules::give_up(exchange.request, exchange.grants);
    exchange.writes = {};
    queue_reply(exchange);
}

template <class Rules>
Result<void> ResponderBy<Rules>::catch_up_with_others(const Exchanges& open) {
    const auto missed_lowest = [](const Exchange& exchange) {
        if (exchange.grants.front().attempt == 0 || exchange.request.subnet == nullptr)
            return false;
        return std::ranges::any_of(open_subnets(exchange.request), [](const OpenSubnet& each) {
            return each.subnet->fills_in_order;
        });
    };
    const auto may_look = [](PoolView& view) {
        return view.search_times().may_look_at_changes(view.now());
    };
    if (std::ranges::none_of(open, missed_lowest) || !view_.with(may_look)) return {};
    return leasehold::look_at_changes(store_, view_);
}

template <class Rules>
Result<void> ResponderBy<Rules>::learn_from_conflicts(Exchanges& open) {
    std::vector<Prefix> refused;
    std::vector<Place> places;
    for (Exchange& exchange : open) {
        const auto wanted = std::exchange(exchange.refused, std::nullopt);
        if (!wanted) continue;
        refused.push_back(*wanted);
        for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
            if (exchange.grants[i].event.address == wanted->address)
                places.push_back({&exchange, i});
        }
    }
    if (refused.empty()) return {};
    const auto overlaps = learn_overlaps(store_, refused, view_);
    if (!overlaps) return tl::unexpected(overlaps.error());
    if (!*overlaps) return {};
    // Leases of another length seldom come alone.
    Searched searched;
    for (const Place& place : places) {
        if (auto read = refresh(place, searched); !read) return read;
    }
    return {};
}

/// An address may be taken by a prefix around it, and a prefix by a lease inside it. No row at the
/// candidate shows that, so this puts one into the facts.
template <class Rules>
void ResponderBy<Rules>::block_overlapped(const Place& place, const PoolView& view) {
    if constexpr (Rules::kFamily == Family::V6) {
        const Exchange& exchange = *place.exchange;
        const std::vector<Ip>& lost = exchange.lost;
        // The database judges the first claim. It never sees an ADVERTISE.
        if (lost.empty() && !Rules::begins(exchange.request)) return;
        Facts& facts = place.grant().facts;
        std::vector<Ip> blocked =
            overlapped_candidates(exchange.request, place.index, place.grant(), view);
        for (const Ip& address : lost) {
            // Another frontend may have given it to this client since.
            const auto own = std::ranges::find(facts.mine, address, &Lease::address);
            if (own != facts.mine.end() && facts.claimed_since_arrival(*own)) continue;
            // A row at the address explains one failure, but not two. A tool may have changed the
            // user_context of the client's own.
            const bool has_row = own != facts.mine.end() || facts.at(address) != nullptr;
            if (has_row && std::ranges::count(lost, address) == 1) continue;
            blocked.push_back(address);
        }
        for (const Ip& address : blocked) block_candidate(address, facts);
    }
}

template <class Rules>
void ResponderBy<Rules>::block_unwanted(const Place& place, PoolView& view) {
    const auto& request = place.exchange->request;
    if (!lets_server_choose(request)) return;
    Facts& facts = place.grant().facts;
    std::vector<Ip> unwanted;
    for (const Ip& address : place.grant().question.candidates) {
        const Lease* row = facts.at(address);
        // A DECLINE beyond the client's limit leaves such a row.
        if (row != nullptr && row->state == LeaseState::Released && row->owner.empty() &&
            row->write_id >> kDeclinerShift == decliner_of(request.client)) {
            view.note_unwanted(request.client, address, row->changed_at);
        }
        const bool is_registered =
            row != nullptr && row->state == LeaseState::Registered && facts.now < row->expires_at;
        if (!is_registered && !view.is_unwanted_by(request.client, address)) continue;
        // A client that got the address as its last resort keeps it.
        const bool is_leased =
            row != nullptr && row->state == LeaseState::Assigned && facts.now < row->expires_at;
        if (!is_leased && !is_reserved_for_sender(request, address)) unwanted.push_back(address);
    }
    if (unwanted.empty()) return;
    const bool has_searched = place.exchange->searches_left < kSearchesMax;
    if (has_searched && !believes_left(place, view, /*with_unwanted=*/false)) return;
    for (const Ip& address : unwanted) block_candidate(address, facts);
}

template <class Rules>
void ResponderBy<Rules>::read_usage(Exchanges& open, Exchanges& uncounted) {
    ClientUsage usage(store_, view_);
    for (auto each = open.begin(); each != open.end();) {
        if (usage.read(each->request, each->grants)) {
            ++each;
        } else {
            uncounted.push_back(std::move(*each));
            each = open.erase(each);
        }
    }
}

template <class Rules>
Result<void> ResponderBy<Rules>::count_leases(Exchanges& open) {
    if constexpr (Rules::kFamily == Family::V6) {
        ClientUsage usage(store_, view_);
        for (Exchange& exchange : open) {
            auto counted = usage.count_leases(exchange.request, exchange.grants.front().facts.now);
            if (!counted) return counted;
        }
    }
    return {};
}

template <class Rules>
Result<void> ResponderBy<Rules>::search_full_pools(Exchanges& open) {
    Searched searched;
    bool writes = false;
    for (Exchange& exchange : open) {
        if (exchange.stage != Exchange::Stage::PoolFull) continue;
        const auto found = search_for(exchange, searched);
        if (!found) return tl::unexpected(found.error());
        if (*found) {
            --exchange.searches_left;
            exchange.go_round_again();
            exchange.rounds_left = kAttemptsMax;
        } else if (exchange.writes.empty()) {
            queue_reply(exchange);
        } else {
            // There is nothing for one of its associations, and the others are to be written.
            exchange.stage = Exchange::Stage::Writes;
            writes = true;
        }
    }
    return writes ? commit(open) : Result<void>();
}

template <class Rules>
Result<bool> ResponderBy<Rules>::search_for(Exchange& exchange, Searched& searched) {
    bool found = false;
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        const Place place{&exchange, i};
        if (!Exchange::lacks_address(place.grant())) continue;
        const auto links = find_excluded_links(place);
        if (!links) return links;
        if (*links) return true;
        const auto read = look_at_changes(place).and_then([&] { return refresh(place, searched); });
        if (!read) return tl::unexpected(read.error());
        found = something_left(place) || found;
    }
    return found;
}

template <class Rules>
Result<void> ResponderBy<Rules>::refresh(const Place& place, Searched& searched) {
    const LeaseKind kind = place.grant().question.kind;
    for (const OpenSubnet& each : Rules::open_subnets(place.exchange->request, place.index)) {
        const Subnet& subnet = *each.subnet;
        const auto may_refresh = [&](PoolView& view) {
            return view.search_times().may_refresh(subnet.id, view.now(), kind);
        };
        if (searched.contains({subnet.id, kind}) || !view_.with(may_refresh)) continue;
        if (auto read = refresh_pools(store_, subnet, view_, kind); !read) return read;
        searched.emplace(subnet.id, kind);
        // It took long: what was free before it may be taken now, and the other way round.
        if (auto looked = look_at_changes(place); !looked) return looked;
    }
    return {};
}

template <class Rules>
Result<bool> ResponderBy<Rules>::find_excluded_links(const Place& place) {
    if constexpr (Rules::kFamily == Family::V6) {
        constexpr std::size_t kPrefixesMax = 8;  // for each pool
        Exchange& exchange = *place.exchange;
        if (hosts_ == nullptr || place.grant().question.kind != LeaseKind::Na ||
            std::exchange(exchange.asked_for_links, true)) {
            return false;
        }
        HostQuestion question{{}, ids_with_stored_hosts(exchange.request), {}};
        std::vector<ExcludedLink> links;
        for (const OpenSubnet& each : Rules::open_subnets(exchange.request, place.index)) {
            const std::vector<ExcludedLink>& configured = each.subnet->excluded_links;
            links.insert(links.end(), configured.begin(), configured.end());
            view_.with([&](const PoolView& view) {
                for (const Pool& pool : each.pools) {
                    std::ranges::copy(view.misfits().overlapping(pool.range, kPrefixesMax),
                                      std::back_inserter(question.addresses));
                }
            });
        }
        if (question.empty()) return false;
        const auto answers = hosts_->look_up(Family::V6, {&question, 1});
        if (!answers) return tl::unexpected(answers.error());
        const std::size_t configured_count = links.size();
        for (const Reservation& host : answers->front()) {
            for (std::size_t i = 0; i < host.excluded.size(); ++i) {
                if (host.excluded[i]) links.push_back({host.prefixes[i], *host.excluded[i]});
            }
        }
        if (links.size() == configured_count) return false;
        sort_links(links);
        exchange.request.excluded_links = std::move(links);
        exchange.lost.clear();
        return true;
    }
    return false;
}

/// Of two frontends one may hear every RELEASE.
template <class Rules>
Result<void> ResponderBy<Rules>::look_at_changes(const Place& place) {
    const auto may_look = [](PoolView& view) {
        return view.search_times().may_look_at_changes(view.now());
    };
    if (!view_.with(may_look)) return {};
    if (auto looked = leasehold::look_at_changes(store_, view_); !looked) return looked;
    view_.with([&](PoolView& view) {
        if (!believes_left(place, view)) view.search_times().looked_in_vain(view.now());
    });
    return {};
}

template <class Rules>
bool ResponderBy<Rules>::believes_left(const Place& place, const PoolView& view,
                                       bool with_unwanted) {
    const auto subnets = Rules::open_subnets(place.exchange->request, place.index);
    const Bytes owner = place.exchange->owner(place.index);
    return std::ranges::any_of(subnets, [&](const OpenSubnet& each) {
        const ProbeWish one{.count = 1,
                            .turn = place.grant().attempt,
                            .links = place.exchange->links_in(*each.subnet),
                            .with_unwanted = with_unwanted};
        AddressSet scratch;
        const AddressSet& not_left =
            place.exchange->not_left_for(place.index, each.subnet->reserved, scratch);
        return !view.probes(each.pools, owner, one, not_left).empty();
    });
}

template <class Rules>
bool ResponderBy<Rules>::something_left(const Place& place) {
    const auto subnets = Rules::open_subnets(place.exchange->request, place.index);
    const Bytes owner = place.exchange->owner(place.index);
    return view_.with([&](PoolView& view) {
        if constexpr (Rules::kFamily == Family::V4) place.exchange->request.last_resort.reset();
        if (believes_left(place, view)) return true;
        for (const OpenSubnet& each : subnets) {
            AddressSet scratch;
            const AddressSet& not_left =
                place.exchange->not_left_for(place.index, each.subnet->reserved, scratch);
            const auto links = place.exchange->links_in(*each.subnet);
            if (view.take_over_hold(each.pools, owner, kOfferHold, not_left, links)) return true;
        }
        if constexpr (Rules::kFamily == Family::V4) {
            auto& last_resort = place.exchange->request.last_resort;
            for (const OpenSubnet& each : subnets) {
                last_resort =
                    view.share_written_offer(each.pools, owner, kOfferHold, each.subnet->reserved);
                if (last_resort) return true;
            }
        }
        return false;
    });
}

template <class Rules>
bool ResponderBy<Rules>::held_by_other(Exchange& exchange) {
    bool by_other = false;
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        const Grant& grant = exchange.grants[i];
        if (!exchange.gives_address(grant)) continue;
        const Ip& address = grant.event.address;
        const Bytes owner = exchange.owner(i);
        bool newcomer = grant.facts.mine.empty();
        if constexpr (Rules::kFamily == Family::V4) {
            newcomer = newcomer && exchange.request.last_resort != address;
        }
        by_other = by_other || view_.with([&](PoolView& view) {
            HeldOffers& held = view.held_offers();
            if (held.held_for_other(address, owner, view.now())) return true;
            held.hold(address, owner, view.now() + kOfferHold, newcomer);
            return false;
        });
    }
    return by_other;
}

template <class Rules>
bool ResponderBy<Rules>::waits_for_ping(Exchange& exchange) {
    if constexpr (Rules::kFamily == Family::V4) {
        const Grant& grant = exchange.grants.front();
        if (!exchange.gives_address(grant)) return false;
        const Ip& address = grant.event.address;
        const PingCheck* check = wanted_ping(exchange.request, address, grant.facts);
        if (check == nullptr) return false;
        Datagram discover = *exchange.datagram;
        discover.pings = exchange.request.pings;
        const bool goes_on_too_long = discover.pings.size() >= kPingsMax;
        if (!goes_on_too_long && wait_for_ping_ && wait_for_ping_(discover, address, *check)) {
            observer_.pinging(exchange.request, address);
            return true;
        }
        observer_.ping_skipped(exchange.request, address);
    }
    return false;
}

template <class Rules>
bool ResponderBy<Rules>::needs_written_offer(Exchange& exchange) {
    if constexpr (Rules::kFamily == Family::V4) {
        if (!exchange.is_offer()) return false;
        Grant& grant = exchange.grants.front();
        const Request4& request = exchange.request;
        const Ip& address = grant.event.address;
        if (request.last_resort == address) return false;  // the row is there
        const Subnet& subnet = subnet_at(request, address);
        const OfferLifetime& lifetime = offer_lifetime_of(request, subnet);
        if (lifetime.seconds == 0) return false;
        Writes writes = offer_writes(request, grant.facts, address, lifetime);
        if (writes.empty()) return false;
        const bool needed = view_.with([&](PoolView& view) {
            if (!lifetime.automatic) return true;
            // Nobody else offers what is reserved for the client.
            if (reserved_address(request) == address) return false;
            // Where pools are filled in order, all frontends offer the same addresses.
            const bool contested =
                subnet.fills_in_order
                    ? exchange.pool_share.parts > 1
                    : view.contested(subnet.pools, address, exchange.pool_share, subnet.reserved);
            if (!contested) return false;
            const std::string place = came_by(request);
            if (!view.written_offers().has_room(place, view.now())) {
                grant.event.not_kept = true;
                return false;
            }
            view.written_offers().add(address, place,
                                      view.now() + seconds(lifetime.seconds) + kSkewMargin);
            return true;
        });
        if (needed) exchange.writes = std::move(writes);
        return needed;
    }
    // A client of DHCPv6 takes whatever address its REPLY has: an offer binds nobody.
    return false;
}

template class ResponderBy<Rules4>;
template class ResponderBy<Rules6>;

}  // namespace leasehold
