#pragma once
// Renews leases without reading them first. The rules decide on a guess: that the client has the
// lease that it names. The store then moves the end of that lease if the guess was right, and
// returns its row (Claim::extends_from_age). If the row has more in it, such as a stored name, the
// rules decide again. A message that needs anything but a new end takes the usual path, which
// treats any lease that was extended on the way as young. One worker's thread uses this.

#include <algorithm>
#include <span>

#include "domain/lease_reuse.h"
#include "server/packets/exchange.h"

namespace leasehold {

/// Beside other writes, extensions take a statement of their own. Fewer would not pay for it.
inline constexpr std::size_t kExtensionsAmongOthersMin = 8;

/// A failed extension wastes a statement, as where clients renew too early to need a write. So
/// after a batch with many failures the next batches take the usual path.
class ExtensionBackoff {
  public:
    /// Call it once for each batch that could be extended.
    bool skips_batch() {
        if (tried_ > 0) {
            skips_ = failed_ * 4 > tried_ ? std::min(2 * skips_ + 1, kSkipsMax) : 0;
            skips_left_ = skips_;
            tried_ = 0;
        }
        if (skips_left_ == 0) return false;
        --skips_left_;
        return true;
    }
    /// `failed` of the batch's renewals could not even be decided on a guess.
    void begin_batch(std::size_t tried, std::size_t failed) {
        tried_ = tried;
        failed_ = failed;
    }
    void note_failure() { ++failed_; }

  private:
    static constexpr unsigned kSkipsMax = 63;

    unsigned skips_ = 0, skips_left_ = 0;
    std::size_t tried_ = 0, failed_ = 0;  ///< in the last batch that was not skipped
};

template <class Rules>
bool may_be_extended(const Exchange<Rules>& exchange) {
    return may_renew_unread(exchange.request) && Rules::renews(exchange.request);
}

/// Makes `row` the only lease in the facts, and so old that its renewal needs a write.
inline void assume_lease(Lease row, Facts& facts) {
    row.expires_at = facts.now + Duration{1};
    facts.at_candidates = {row};
    facts.mine = {std::move(row)};
}

/// Sets the questions and the guessed facts. False if the decision needs more than the rows that
/// the message names.
template <class Rules>
bool guess_leases(Exchange<Rules>& exchange, const PoolView& view) {
    for (std::size_t i = 0; i < exchange.grants.size(); ++i) {
        Grant& grant = exchange.grants[i];
        grant.question = Rules::ask(exchange.request, i, view, 0, exchange.pool_share);
        const Question& question = grant.question;
        if (question.candidates.size() != 1 || question.reads_slots) return false;
        Lease row;
        row.kind = question.kind;
        row.address = question.candidates.front();
        const auto length = Rules::length_of_lease_at(exchange.request, row.kind, row.address);
        if (!length) return false;
        row.prefix_length = *length;
        row.subnet_id = exchange.request.subnet->id;
        row.iaid = question.iaid;
        row.owner = exchange.owner(i);
        row.valid_lifetime = kInfiniteLifetime;  // so that it is not taken for a written offer
        grant.facts.now = view.now();
        grant.facts.reservations = exchange.hosts_found;
        assume_lease(std::move(row), grant.facts);
    }
    return true;
}

/// Decides the exchange. True if the decision renews every lease, and writes nothing else.
template <class Rules>
bool decide_extension(Exchange<Rules>& exchange) {
    exchange.decide();
    Writes& writes = exchange.writes;
    const auto is_renewed = [](const Grant& one) { return one.event.kind == EventKind::Renewed; };
    if (!exchange.reply || !writes.changes.empty() ||
        writes.claims.size() != exchange.grants.size() ||
        !std::ranges::all_of(exchange.grants, is_renewed)) {
        return false;
    }
    for (Claim& claim : writes.claims) {
        if (!make_extension(claim, exchange.request.subnet->lease_cache)) return false;
    }
    return true;
}

/// True if the extended rows are what the exchange would have written had it read them first.
template <class Rules>
bool is_served_by(Exchange<Rules>& exchange, std::span<const Lease> rows) {
    const auto are_claimed = [&] {
        return std::ranges::equal(rows, exchange.writes.claims, says_the_same, {}, &Claim::lease);
    };
    if (are_claimed()) return true;
    for (std::size_t i = 0; i < rows.size(); ++i) assume_lease(rows[i], exchange.grants[i].facts);
    return decide_extension(exchange) && are_claimed();
}

/// Prepares the exchange for the usual path.
template <class Rules>
void forget_guess(Exchange<Rules>& exchange) {
    exchange.is_guessed = false;
    exchange.next = NextStep::LookUp;
    exchange.reply.reset();
    exchange.writes = {};
    std::ranges::fill(exchange.grants, Grant());
}

}  // namespace leasehold
