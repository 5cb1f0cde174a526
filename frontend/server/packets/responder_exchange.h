#pragma once
// One datagram on its way through the Responder's rounds; only responder*.cpp include this.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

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
    bool durable = false;                  ///< the writes are Applied
    std::vector<Reservation> hosts_found;  ///< the answer to request.host_question
    std::vector<Grant> grants;             ///< one at least
    /// The IPv6 addresses and prefixes whose claims the database has refused.
    std::vector<Ip> lost;
    /// The claim that it refused last, until the view has learnt which lease is in the way.
    std::optional<Prefix> refused;
    bool asked_for_links = false;  ///< find_excluded_links() has asked the hosts databases
    std::optional<typename Rules::Reply> reply;
    Writes writes;

    void go_round_again() {
        stage = Stage::Asks;
        durable = false;
        for (Grant& grant : grants) ++grant.attempt;
        --rounds_left;
    }
    void decide() { reply = Rules::decide(request, grants, writes); }
    /// So that nobody else in the batch, or in another worker's, is offered what this one probably
    /// will be.
    void hold_first(std::size_t index, PoolView& view) {
        Grant& grant = grants[index];
        grant.held.reset();
        if (!Rules::begins(request) || grant.question.candidates.empty()) return;
        grant.held = grant.question.candidates.front();
        view.held_offers().hold(*grant.held, owner(index), view.now() + kOfferHold);
    }
    void let_go_of_others(PoolView& view) {
        for (std::size_t i = 0; i < grants.size(); ++i) {
            Grant& grant = grants[i];
            if (grant.held && !(gives_address(grant) && grant.event.address == *grant.held)) {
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
            const EventKind kind = grants[i].event.kind;
            const bool has_got = kind == EventKind::Offered || kind == EventKind::Allocated ||
                                 kind == EventKind::Renewed || kind == EventKind::Reused;
            if (i != index && has_got) scratch.add(grants[i].event.address);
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
