#pragma once
// The state of one message while the responder works on it. A round is one pass through look-up,
// decision and commit; an exchange may need several. Only its worker's thread uses it.

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <vector>

#include "domain/pools/pool_view.h"
#include "server/runtime/datagram.h"

namespace leasehold {

/// How long an offered address is kept from other clients.
inline constexpr Duration kOfferHold = seconds(10);
/// In a storm a REQUEST may be lost, and its client repeats it for a minute (RFC 2131 §4.4.1).
inline constexpr Duration kOfferHoldInStorm = seconds(75);
/// Only a storm makes a batch this large.
inline constexpr std::size_t kStormBatchMin = 192;

/// The number of rounds after which an exchange gives up.
inline constexpr unsigned kAttemptsMax = 4;

/// How often an exchange may start over with addresses found in a pool that seemed full. One search
/// is not enough, because other clients may take those addresses first.
inline constexpr unsigned kSearchesMax = 4;

inline bool claims_lease(const Grant& grant) {
    return grant.event.kind == EventKind::Allocated || grant.event.kind == EventKind::Renewed;
}

inline bool got_address(const Grant& grant) {
    const EventKind kind = grant.event.kind;
    return claims_lease(grant) || kind == EventKind::Offered || kind == EventKind::Reused;
}

/// Adds a made-up lease to the facts, so that the decision avoids the address.
inline void mark_as_taken(const Ip& address, Facts& facts) {
    Lease row;
    row.address = address;
    row.owner = {0};  // matches no client
    row.expires_at = DatabaseTime::never();
    facts.at_candidates.insert(facts.at_candidates.begin(), row);
}

/// The step that an exchange needs next.
enum class NextStep { LookUp, Commit, SearchPools, None };

/// How far RateCheck::drop_by_late_classes() is with an exchange.
enum class LateRates : std::uint8_t { Due, DueAfterStash, Counted };

template <class Rules>
struct Exchange {
    const Datagram* datagram = nullptr;
    typename Rules::Request request;
    Share pool_share;  ///< from the cluster view at the start of the batch
    NextStep next = NextStep::LookUp;
    unsigned rounds_left = kAttemptsMax;
    unsigned searches_left = kSearchesMax;
    bool durable = false;           ///< `writes` are committed
    bool is_guessed = false;        ///< the decision rests on guessed facts (extensions.h)
    bool repeats_for_lack = false;  ///< this round is for a grant that found no address
    LateRates late_rates = LateRates::Due;
    std::vector<Reservation> hosts_found;  ///< the answer to request.host_question
    std::vector<Grant> grants;             ///< never empty
    typename Rules::State state;           ///< only the family's rules use this
    std::optional<typename Rules::Reply> reply;
    Writes writes;
    std::string write_error;  ///< of the last conflict, if it was a lock or a deadlock

    bool is_done() const { return next == NextStep::None; }
    Bytes owner(std::size_t index) const { return Rules::owner_of(request, index); }

    /// Returns to the look-up with further candidates, without using up a round.
    void ask_again() {
        next = NextStep::LookUp;
        durable = false;
        repeats_for_lack = false;
        for (Grant& grant : grants) ++grant.attempt;
    }
    void start_next_round() {
        ask_again();
        repeats_for_lack = std::ranges::any_of(grants, Rules::lacks_address);
        if (rounds_left > 0) --rounds_left;
    }
    void decide() { reply = Rules::decide(request, grants, writes); }
    void explain_lost_races() {
        if (write_error.empty()) return;
        for (Grant& grant : grants) {
            if (grant.event.kind == EventKind::LostRace) grant.event.detail = write_error;
        }
    }
    /// True if the grant answers a DISCOVER or SOLICIT with an address: an offer or a rapid commit.
    bool offers_address(const Grant& grant) const {
        return grant.event.kind == EventKind::Offered ||
               (Rules::asks_for_offer(request) && claims_lease(grant));
    }
    /// True if another round could find an address for a grant that lacks one.
    bool may_ask_for_more() const {
        return std::ranges::any_of(grants, [](const Grant& grant) {
            return Rules::lacks_address(grant) && !grant.question.candidates.empty();
        });
    }
};

template <class Rules>
using Exchanges = std::vector<Exchange<Rules>>;

template <class Rules>
void remove_done(Exchanges<Rules>& open) {
    std::erase_if(open, [](const Exchange<Rules>& exchange) { return exchange.is_done(); });
}

template <class Rules>
void move_all(Exchanges<Rules>& from, Exchanges<Rules>& to) {
    if (to.empty()) return from.swap(to);
    std::ranges::move(from, std::back_inserter(to));
    from.clear();
}

/// Refers to one grant of an exchange.
template <class Rules>
struct GrantRef {
    Exchange<Rules>& exchange;
    std::size_t index;

    Grant& grant() const { return exchange.grants[index]; }
    const typename Rules::Request& request() const { return exchange.request; }
    Bytes owner() const { return exchange.owner(index); }
    std::vector<OpenSubnet> open_subnets() const { return Rules::open_subnets(request(), index); }
};

}  // namespace leasehold
