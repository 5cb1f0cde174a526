#pragma once
// One datagram on its way through the Responder's rounds; only responder*.cpp include this.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "domain/v6/candidates6.h"
#include "server/packets/responder.h"

namespace leasehold {

template <class Rules>
struct ResponderBy<Rules>::Exchange {
    enum class Stage { Asks, Writes, PoolFull, Done };

    const Datagram* datagram = nullptr;
    typename Rules::Request request;
    MonotonicTime received;  ///< by the clock
    Share pool_share;        ///< as the cluster was when the batch began
    Stage stage = Stage::Asks;
    unsigned rounds_left = kAttemptsMax;
    unsigned searches_left = kSearchesMax;
    unsigned conflicts = 0;                ///< DHCPv6: those that no association was charged with
    bool durable = false;                  ///< the writes are Applied
    std::vector<Reservation> hosts_found;  ///< the answer to request.host_question
    std::vector<Grant> grants;             ///< one at least
    /// The IPv6 addresses and prefixes whose claims the database has refused.
    std::vector<Ip> lost;
    /// The claim that it refused last, until the view has learnt which lease is in the way.
    std::optional<Prefix> refused;
    bool repeats_for_lack = false;  ///< this round is for a grant that found no address
    bool asked_for_links = false;   ///< find_excluded_links() has asked the hosts databases
    std::optional<typename Rules::Reply> reply;
    Writes writes;

    void ask_again() {
        stage = Stage::Asks;
        durable = false;
        repeats_for_lack = false;
        for (Grant& grant : grants) ++grant.attempt;
    }
    void go_round_again() {
        ask_again();
        repeats_for_lack = std::ranges::any_of(grants, lacks_address);
        if (rounds_left > 0) --rounds_left;
    }
    static bool claims(const Grant& grant) {
        return grant.event.kind == EventKind::Allocated || grant.event.kind == EventKind::Renewed;
    }
    static bool has_got(const Grant& grant) {
        const EventKind kind = grant.event.kind;
        return claims(grant) || kind == EventKind::Offered || kind == EventKind::Reused;
    }
    /// DHCPv6: charges a conflict to the association whose claim failed. If the store does not say
    /// which one, then after kAttemptsMax conflicts the new leases give up, and next the renewals.
    /// So the rounds always end with a reply.
    void count_conflict(const std::optional<Ip>& address) {
        const auto loser = std::ranges::find_if(grants, [&](const Grant& grant) {
            return claims(grant) && grant.event.address == address;
        });
        if (loser != grants.end()) {
            loser->gave_up = ++loser->losses >= kLossesOfGrantMax;
            return;
        }
        if (++conflicts < kAttemptsMax) return;
        const auto is_new = [](const Grant& grant) {
            return grant.event.kind == EventKind::Allocated;
        };
        const bool any_new = std::ranges::any_of(grants, is_new);
        for (Grant& grant : grants) {
            if (any_new ? is_new(grant) : claims(grant)) grant.gave_up = true;
        }
    }
    void decide() {
        reply = Rules::decide(request, grants, writes);
        for (Grant& grant : grants) {
            if (!grant.gave_up || grant.event.kind != EventKind::PoolExhausted) continue;
            grant.event = {EventKind::LostRace, {}, "every round was lost"};
            grant.wants_more_candidates = false;
        }
    }
    /// Holds the address that the grant will probably get, so that no other exchange of this
    /// frontend chooses it.
    void hold_first(std::size_t index, PoolView& view) {
        Grant& grant = grants[index];
        grant.held.reset();
        if (Rules::begins(request) && !grant.question.candidates.empty()) {
            grant.held = grant.question.candidates.front();
        }
        if constexpr (Rules::kFamily == Family::V6) {
            const Ip& chosen = grant.event.address;
            if (repeats_for_lack && has_got(grant) &&
                !view.held_offers().held_for_other(chosen, owner(index), view.now())) {
                // It stays with its choice, and leaves the probes to the grant that needs them.
                std::vector<Ip>& candidates = grant.question.candidates;
                std::erase(candidates, chosen);
                candidates.insert(candidates.begin(), chosen);
                grant.held = chosen;
            } else if (!grant.held || grant.attempt > 0) {
                // In DHCPv6 a REQUEST or RENEW gets another address if its own is taken.
                grant.held = first_probe(request, index, grant.question);
            }
        }
        if (grant.held) view.held_offers().hold(*grant.held, owner(index), view.now() + kOfferHold);
    }
    void let_go_of_others(PoolView& view) {
        for (std::size_t i = 0; i < grants.size(); ++i) {
            Grant& grant = grants[i];
            const bool gets_one = gives_address(grant) || claims(grant);
            if (grant.held && !(gets_one && grant.event.address == *grant.held)) {
                view.held_offers().let_go(*grant.held, owner(i), view.now());
            }
            grant.held.reset();
        }
    }
    /// Is the message that begins answered by an address: an offer, or a lease at once?
    bool gives_address(const Grant& grant) const {
        const EventKind kind = grant.event.kind;
        return kind == EventKind::Offered ||
               (Rules::begins(request) &&
                (kind == EventKind::Allocated || kind == EventKind::Renewed));
    }
    bool is_offer() const { return grants.front().event.kind == EventKind::Offered; }
    static bool lacks_address(const Grant& grant) {
        // An association of DHCPv6 may have no pool at all: it is answered at once.
        const bool has_none =
            Rules::kFamily == Family::V4 && grant.event.kind == EventKind::PoolExhausted;
        return grant.wants_more_candidates || has_none;
    }
    /// What cannot be left for a grant: reserved addresses, and what others of the message have
    /// got.
    const AddressSet& not_left_for(std::size_t index, const AddressSet& reserved,
                                   AddressSet& scratch) const {
        if (grants.size() == 1) return reserved;
        scratch = reserved;
        for (std::size_t i = 0; i < grants.size(); ++i) {
            if (i != index && has_got(grants[i])) scratch.add(grants[i].event.address);
        }
        return scratch;
    }
    /// Could a further round find an address for one that lacks it?
    bool may_ask_for_more() const {
        return std::ranges::any_of(grants, [](const Grant& grant) {
            return lacks_address(grant) && !grant.question.candidates.empty();
        });
    }
    std::span<const ExcludedLink> links_in(const Subnet& subnet) const {
        if constexpr (Rules::kFamily == Family::V6) return request.links_in(subnet);
        return subnet.excluded_links;
    }
    Bytes owner(std::size_t index) const { return Rules::owner_of(request, index); }
};

}  // namespace leasehold
