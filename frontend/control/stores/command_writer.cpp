#include "control/stores/command_writer.h"

#include <algorithm>
#include <utility>

#include "config/document/section.h"
#include "domain/ending_changes.h"
#include "domain/events/lease_event.h"
#include "domain/lease_reuse.h"
#include "domain/overlap.h"
#include "store/lease_table/screening.h"

namespace leasehold {
namespace {

/// Whether the store would refuse the claim, because a lease around or inside it begins elsewhere.
/// The store itself tells that only by trying the write.
Result<bool> overlaps_other_lease(LeaseStore& leases, const Claim& claim, DatabaseTime now) {
    const Prefix space = space_of(claim.lease);
    const auto blocks = [&](const Lease& row) {
        return blocks_claim(row, claim, now, kSkewMargin);
    };
    Question around;
    for (const Prefix& outer : prefixes_around(space)) around.candidates.push_back(outer.address);
    const auto facts = leases.look_up({&around, 1});
    if (!facts) return std::unexpected(facts.error());
    if (std::ranges::any_of(facts->front().at_candidates, blocks)) return true;

    LeaseFilter inside{LeaseKind::Na, std::nullopt, IpRange{space.first(), space.last()}};
    inside.with_prefixes = true;
    for (Cursor cursor{space.first()};;) {
        const auto page = leases.list(inside, cursor);
        if (!page) return std::unexpected(page.error());
        if (std::ranges::any_of(page->rows, blocks)) return true;
        if (page->last) return false;
        cursor.after = page->rows.back().address;
    }
}

}  // namespace

CommandWriter::CommandWriter(const CommandContext& context, std::string_view verb)
    : leases_(context.store().leases),
      cause_(std::make_shared<const EventCause>(
          EventCause{.command = numbered("lease", context.config.family) + "-" + std::string(verb),
                     .caller = context.caller.name})),
      is_dry_run_(context.is_dry_run()) {}

Result<std::vector<Outcome>> CommandWriter::commit(std::vector<Writes> batch) const {
    if (is_dry_run_) return std::vector(batch.size(), Outcome{Outcome::Kind::Applied, {}, {}});
    for (Writes& writes : batch) writes.cause = cause_;
    return leases_.commit(batch);
}

Result<Outcome> CommandWriter::commit_one(Writes writes) const {
    return commit({std::move(writes)}).transform([](const auto& outcomes) {
        return outcomes.front();
    });
}

/// What the store would say to a claim whose address is free, without a write.
Result<Outcome> CommandWriter::predict(const Writes& writes, DatabaseTime now) const {
    if (auto storable = check_storable(writes); !storable) {
        return Outcome{Outcome::Kind::Refused, {}, storable.error().message};
    }
    const Claim& claim = writes.claims.front();
    const Result<bool> overlaps =
        claim.lease.kind == LeaseKind::V4 ? false : overlaps_other_lease(leases_, claim, now);
    return overlaps.transform([](bool found) {
        return Outcome{found ? Outcome::Kind::Conflict : Outcome::Kind::Applied, {}, {}};
    });
}

Result<Outcome> CommandWriter::put(Writes writes, const Facts& facts) const {
    if (is_dry_run_) return predict(writes, facts.now);
    const Lease& lease = writes.claims.front().lease;
    if (const Lease* row = facts.at(lease.address); is_larger_prefix(row, lease.prefix_length)) {
        if (is_live(*row, facts)) return shrink(std::move(writes), *row, facts.now);
        leases_.remember(*row);
    }
    return commit_one(std::move(writes));
}

/// A single commit that is left in doubt could free a part of the prefix, and no frontend would
/// repeat it after a failover (promise P11). So the first of two commits ends the lease, but frees
/// nothing. The second is sent once the first is acknowledged, and therefore remembered.
Result<Outcome> CommandWriter::shrink(Writes writes, const Lease& larger, DatabaseTime now) const {
    // A smaller lease that the store would not take must leave the old one as it is.
    if (auto predicted = predict(writes, now);
        !predicted || predicted->kind != Outcome::Kind::Applied) {
        return predicted;
    }
    auto outcome = commit_one({{hold_until_end(larger, now)}, {}});
    // Only a conflict without a message proves that nothing was written.
    if (outcome && outcome->kind == Outcome::Kind::Conflict && outcome->message.empty()) {
        return outcome;
    }
    if (outcome && outcome->kind == Outcome::Kind::Applied) {
        writes.changes.front() = release_now(outcome->changed.at(0));
        outcome = commit_one(std::move(writes));
        if (outcome && outcome->kind == Outcome::Kind::Applied) return outcome;
    }
    const std::string& why = outcome ? outcome->message : outcome.error().message;
    return fail(
        "the lease of " + space_of(larger).text() + " may have ended without a new one (" +
        (why.empty() ? "a client was quicker" : why) +
        "): send the command again with 'force-create', or free the prefix with lease6-del");
}

}  // namespace leasehold
