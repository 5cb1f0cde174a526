#include "store/leases/batch_events.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "store/events/change_events.h"
#include "store/lease_table/lease_statements.h"
#include "store/leases/claim_statements.h"

namespace leasehold {
namespace {

const Lease* claimed_at(const Outcome& outcome, const Ip& address) {
    const auto found = std::ranges::find(outcome.claimed, address, &Lease::address);
    return found == outcome.claimed.end() ? nullptr : &*found;
}

}  // namespace

BoundStatement BatchEvents::lock_statement(std::span<const Pending> batch) {
    Argument addresses = Argument::list({});
    for (const Pending& pending : batch) {
        for (const Change& change : pending.writes->changes) {
            addresses.values.emplace_back(change.address.bytes());
        }
        for (const Claim& claim : pending.writes->claims) {
            addresses.values.emplace_back(claim.lease.address.bytes());
        }
    }
    return {&statements::kLockLeases, {std::move(addresses)}};
}

SessionResult<void> BatchEvents::start(Answer locked) {
    return LockedLeases::from(std::move(locked)).transform([&](LockedLeases rows) {
        before_ = std::move(rows);
        outbox_.start_transaction();
        outbox_.resolve_doubts(before_);
    });
}

SessionResult<Answer> BatchEvents::claim(std::span<const ClaimRow> rows,
                                         std::span<const Argument> arguments) {
    const bool is_postgres = session_.dialect() == Dialect::Postgres;
    auto answer =
        session_.run(is_postgres ? statements::kClaimWatched : statements::kClaim, arguments);
    if (!answer || !took_unread_row(rows, *answer)) return answer;
    return std::unexpected(
        SessionError{SessionError::Kind::Retry, "another writer has just leased the same address"});
}

bool BatchEvents::took_unread_row(std::span<const ClaimRow> rows, const Answer& answer) const {
    if (session_.dialect() == Dialect::Sqlite) return false;  // it has one writer at a time
    std::size_t unread = 0;
    for (const Row& row : answer.rows) {
        if (before_.find(Ip::from_bytes(bytes_of(row.at(0))).value()) != nullptr) continue;
        if (session_.dialect() == Dialect::Postgres && number_of(row.at(3)) == 0) return true;
        ++unread;
    }
    if (session_.dialect() == Dialect::Postgres || unread == 0) return false;
    // MySQL counts 1 for an inserted row, 2 for an updated one, and 0 for one that stays as it is.
    // Only a repeat may leave a claimed row as it is, and then the sum has no lower bound.
    const std::size_t expected = 2 * answer.rows.size() - unread;
    const bool repeats = std::ranges::any_of(rows, [&](const ClaimRow& row) {
        const Lease* before = before_.find(row.lease->address);
        return before != nullptr && before->write_id == row.write_id;
    });
    return repeats ? answer.affected > expected : answer.affected != expected;
}

/// kChange does not return the times that it has set.
SessionResult<LockedLeases> BatchEvents::read_changed(std::span<const Pending> batch) {
    std::vector<Argument> addresses = {Argument::list({})};
    for (const Pending& pending : batch) {
        if (pending.outcome->kind != Outcome::Kind::Applied) continue;
        for (const Change& change : pending.writes->changes) {
            if (claimed_at(*pending.outcome, change.address) != nullptr) continue;
            addresses.front().values.emplace_back(change.address.bytes());
        }
    }
    if (addresses.front().values.empty()) return LockedLeases();
    return session_.run(statements::kLockLeases, addresses).and_then(LockedLeases::from);
}

SessionResult<void> BatchEvents::finish(std::span<const Pending> batch) {
    const auto changed = read_changed(batch);
    if (!changed) return std::unexpected(changed.error());
    for (const Pending& pending : batch) {
        if (pending.outcome->kind != Outcome::Kind::Applied) continue;
        for (const Ip& address : written_addresses(*pending.writes)) {
            const Lease* before = before_.find(address);
            const Lease* after = claimed_at(*pending.outcome, address);
            if (after == nullptr) after = changed->find(address);
            check(after != nullptr, "a transaction does not find a row that it has changed");
            std::vector<LeaseEvent> events;
            add_write_events(*pending.writes, before, *after, before_.now, events);
            outbox_.add(std::move(events), *after);
            if (before != nullptr && prolongs_probation(*before, *after)) {
                outbox_.restore_end(*before);
            }
        }
    }
    return {};
}

}  // namespace leasehold
