#include "store/lease_table/sql_lease_index.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include "domain/configs.h"
#include "store/lease_store.h"
#include "store/lease_table/index_statements.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"

namespace leasehold {
namespace {

/// Rows that a turn reads of the changes, and of the whole table while there is no index yet: few
/// enough for SQLite, where clients wait while they are written.
constexpr std::int64_t kTurnRows = 1000;
/// Rows of the whole table in a later turn, where hardly any is written: a million in 17 minutes.
/// With those of the changes they are as many as SQLite has parameters for.
constexpr std::int64_t kWalkRows = 3000;
/// After so many turns all counts are read again: a standby that has taken over may lack the last
/// turns, and go on from there.
constexpr std::int64_t kReadAllAfter = 20;
const Bytes kLeast, kGreatest(17, 0xff);  // before and behind every address

Argument scalar(std::int64_t value) { return Argument::scalar(value); }
Argument scalar(const Bytes& value) { return Argument::scalar(ByteView(value)); }

std::uint32_t id_of(const Cell& cell) { return static_cast<std::uint32_t>(number_of(cell)); }

LeaseKind kind_of(const Cell& cell) { return static_cast<LeaseKind>(number_of(cell)); }

IndexedLease read_indexed(const Row& row) {
    const auto hash = [&](std::size_t column) {
        return static_cast<std::int32_t>(number_of(row.at(column)));
    };
    return {{kind_of(row.at(1)), id_of(row.at(2)), id_of(row.at(3))},
            static_cast<LeaseState>(number_of(row.at(4))),
            {hash(5), hash(6), hash(7)}};
}

void append(std::vector<Argument>& lists, const Bytes& address, const IndexedLease& lease) {
    add_row(lists,
            {ByteView(address), static_cast<std::int64_t>(lease.pool.kind), lease.pool.subnet_id,
             lease.pool.pool_id, static_cast<std::int64_t>(lease.state), lease.hashes[0],
             lease.hashes[1], lease.hashes[2]});
}

std::vector<Argument> count_arguments(const PoolCounts& counted, std::int64_t version) {
    std::vector<Argument> lists(8, Argument::list({}));
    for (const auto& [pool, count] : counted) {
        if (count == LeaseCount{}) continue;
        add_row(lists,
                {static_cast<std::int64_t>(pool.kind), pool.subnet_id, pool.pool_id, count.assigned,
                 count.declined, count.given, count.reclaimed, count.reclaimed_declined});
    }
    lists.push_back(scalar(version));
    return lists;
}

constexpr unsigned kRecountTriesMax = 50;

/// Repeats a step of a recount while frontends are first.
template <class Step>
SessionResult<void> until_own_turn(Step step) {
    SessionError error{SessionError::Kind::Retry, "frontends were counting each time; try again"};
    for (unsigned tries = 0; tries < kRecountTriesMax; ++tries) {
        const SessionResult<bool> done = step();
        if (done.value_or(false)) return {};
        if (!done) error = done.error();
        if (error.kind != SessionError::Kind::Retry) break;
    }
    return std::unexpected(std::move(error));
}

}  // namespace

SessionResult<SqlLeaseIndex::State> SqlLeaseIndex::state_in(const Answer& answer) {
    if (answer.rows.empty()) {
        return std::unexpected(SessionError{SessionError::Kind::Unusable,
                                            "the table lease_index_state has no row: restore it"});
    }
    const Row& first = answer.rows.front();
    return State{{number_of(first.at(0))},   number_of(first.at(1)), {number_of(first.at(2))},
                 {number_of(first.at(3))},   bytes_of(first.at(4)),  bytes_of(first.at(5)),
                 number_of(first.at(6)) != 0};
}

SessionResult<SqlLeaseIndex::State> SqlLeaseIndex::read_state(LeaseCounts& counts) {
    const bool reads_all = counts.version >= counts.whole_version + kReadAllAfter;
    const std::int64_t since = reads_all ? 0 : counts.version;
    const auto answer = session_.run(statements::kIndexState, std::vector{scalar(since)});
    if (!answer) return std::unexpected(answer.error());
    auto read = state_in(*answer);
    if (!read) return read;
    const State& state = *read;
    // Another database, or an older state of it.
    if (state.version < counts.version) {
        counts = {};
        return read_state(counts);
    }
    if (since == 0) {
        counts.pools.clear();
        counts.whole_version = state.version;
    }
    for (const Row& row : answer->rows) {
        if (std::holds_alternative<std::monostate>(row.at(7))) continue;
        counts.pools[{kind_of(row.at(7)), id_of(row.at(8)), id_of(row.at(9))}] = {
            number_of(row.at(10)), number_of(row.at(11)), number_of(row.at(12)),
            number_of(row.at(13)), number_of(row.at(14))};
    }
    counts.version = state.version;
    counts.complete = state.is_complete;
    return read;
}

/// The state without any counts, for a recount.
SessionResult<SqlLeaseIndex::State> SqlLeaseIndex::read_turn() {
    const std::vector arguments{scalar(std::numeric_limits<std::int64_t>::max())};
    auto state = session_.run(statements::kIndexState, arguments).and_then(state_in);
    // At the very first the walk finds all that was before.
    if (state && state->version == 0) state->changed_at = state->now - kChangesOverlap;
    return state;
}

SessionResult<std::optional<DatabaseTime>> SqlLeaseIndex::complete_until() {
    // No count is newer than that.
    const std::vector arguments{scalar(std::numeric_limits<std::int64_t>::max())};
    return session_.run(statements::kIndexState, arguments).transform([](const Answer& answer) {
        std::optional<DatabaseTime> until;
        if (!answer.rows.empty() && number_of(answer.rows[0].at(6)) != 0) {
            until = DatabaseTime{number_of(answer.rows[0].at(3))};
        }
        return until;
    });
}

/// Takes a row whose lease columns begin at `first`, and returns its address.
const Bytes& SqlLeaseIndex::add_lease(Row row, std::size_t first) {
    auto& [address, seen] = *rows_.try_emplace(bytes_of(row.at(first))).first;
    // A row that nobody can read is no lease.
    const auto lease = read_lease(std::move(row), first);
    seen.after = lease ? std::optional(IndexedLease::of(*lease)) : std::nullopt;
    return address;
}

/// Reads a page of the leases in (after, end]. Returns its last address if more may follow.
SessionResult<std::optional<Bytes>> SqlLeaseIndex::read_leases(const Bytes& after, const Bytes& end,
                                                               std::int64_t page) {
    auto answer =
        session_.run(statements::kList, std::vector{scalar(-1), scalar(kLeast), scalar(after),
                                                    scalar(end), scalar(-1), scalar(page)});
    if (!answer) return std::unexpected(answer.error());
    std::optional<Bytes> last;
    for (Row& row : answer->rows) last = add_lease(std::move(row), 1);
    if (std::ssize(answer->rows) < page) last.reset();
    return last;
}

/// Reads the leases that have changed. Returns false if there are more.
SessionResult<bool> SqlLeaseIndex::read_changes(State& state) {
    const DatabaseTime end = state.now - kChangesOverlap;
    auto answer =
        session_.run(statements::kIndexChanges,
                     std::vector{scalar(state.changed_at.us), scalar(state.changed_address),
                                 scalar(end.us), scalar(kTurnRows)});
    if (!answer) return std::unexpected(answer.error());
    const bool is_all = std::ssize(answer->rows) < kTurnRows;
    // If the clock was set back, the next turn goes on from the new time.
    state.changed_at = is_all ? end : DatabaseTime{number_of(answer->rows.back().back())};
    state.changed_address = is_all ? kLeast : bytes_of(answer->rows.back().front());
    for (Row& row : answer->rows) add_lease(std::move(row), 0);
    return is_all;
}

/// Reads the index's rows for the changed leases. With `walk`, also reads the next part of both
/// tables.
SessionResult<void> SqlLeaseIndex::compare(State& state, bool walk) {
    Argument changed = Argument::list({});
    for (const auto& [address, seen] : rows_) changed.values.emplace_back(ByteView(address));
    Bytes after = kGreatest, up_to;
    if (walk) {
        after = state.walked_address;
        const std::int64_t page = state.is_complete ? kWalkRows : kTurnRows;
        // The index may still have a million leases here that are gone.
        const auto bound =
            session_.run(statements::kIndexBound, std::vector{scalar(after), scalar(page - 1)});
        if (!bound) return std::unexpected(bound.error());
        const Bytes end = bound->rows.empty() ? kGreatest : bytes_of(bound->rows[0].at(0));
        const auto last = read_leases(after, end, page);
        if (!last) return std::unexpected(last.error());
        up_to = last->value_or(end);
        const bool is_end = up_to == kGreatest;
        state.walked_address = is_end ? kLeast : up_to;
        state.is_complete = state.is_complete || is_end;
    }
    return session_.run(statements::kIndexRows, std::vector{changed, scalar(after), scalar(up_to)})
        .transform([&](const Answer& answer) {
            for (const Row& row : answer.rows) {
                rows_[bytes_of(row.at(0))].before = read_indexed(row);
            }
        });
}

/// In a transaction. False: another frontend was first.
SessionResult<bool> SqlLeaseIndex::write(const State& state, const PoolCounts& counted) {
    std::vector<Argument> written(8, Argument::list({})), gone(1, Argument::list({}));
    for (const auto& [address, seen] : rows_) {
        if (seen.before == seen.after) continue;
        if (seen.after) {
            append(written, address, *seen.after);
        } else {
            gone[0].values.emplace_back(ByteView(address));
        }
    }
    const auto moved =
        session_.run(statements::kIndexTurn,
                     std::vector{scalar(state.version), scalar(state.changed_at.us),
                                 scalar(state.changed_address), scalar(state.walked_address),
                                 scalar(state.is_complete ? 1 : 0)});
    if (!moved) return std::unexpected(moved.error());
    if (moved->affected == 0) return false;
    const BoundStatement steps[] = {
        {&statements::kIndexWrite, std::move(written)},
        {&statements::kIndexDelete, std::move(gone)},
        {&statements::kCountAdd, count_arguments(counted, state.version + 1)}};
    for (const BoundStatement& step : steps) {
        if (step.arguments.front().values.empty()) continue;
        const auto done = session_.run(*step.statement, step.arguments);
        if (!done) return std::unexpected(done.error());
    }
    return true;
}

PoolCounts SqlLeaseIndex::count_rows(const Configs& configs) {
    PoolCounts counted;
    for (auto& [address, seen] : rows_) {
        if (seen.after) place(*seen.after, *Ip::from_bytes(address), seen.before, configs);
        if (seen.before != seen.after) count_change(seen.before, seen.after, counted);
    }
    return counted;
}

/// False: another frontend was first.
SessionResult<bool> SqlLeaseIndex::commit(const State& state, const PoolCounts& counted) {
    if (auto begun = session_.begin(); !begun) return std::unexpected(begun.error());
    auto written = write(state, counted);
    if (written.value_or(false)) return session_.commit().transform([] { return true; });
    session_.rollback();
    return written;
}

/// Moves `after` to the end of the page, which is empty behind the last one. False: a frontend was
/// first.
SessionResult<bool> SqlLeaseIndex::recount_page(Bytes& after, Recounted& done) {
    rows_.clear();
    auto state = read_turn();
    if (!state) return std::unexpected(state.error());
    State own = *state;
    own.walked_address = after;
    if (auto compared = compare(own, true); !compared) return std::unexpected(compared.error());
    // Without a configuration a lease stays in the pool where it is counted.
    const PoolCounts counted = count_rows({});
    std::size_t leases = 0, wrong = 0;
    for (const auto& [address, seen] : rows_) {
        if (seen.after) ++leases;
        if (seen.before != seen.after) ++wrong;
    }
    const bool completes = own.is_complete != state->is_complete;
    state->is_complete = own.is_complete;
    if (wrong > 0 || completes) {
        if (auto written = commit(*state, counted); !written.value_or(false)) return written;
    }
    done.leases += leases;
    done.leases_corrected += wrong;
    after = std::move(own.walked_address);
    return true;
}

SessionResult<bool> SqlLeaseIndex::correct_counts(const PoolCounts& errors) {
    rows_.clear();
    return read_turn().and_then([&](const State& state) { return commit(state, errors); });
}

/// A turn changes index and counts alike, so their difference stays whatever frontends do. That of
/// another recount at the same time is seen by looking again.
SessionResult<Recounted> SqlLeaseIndex::recount() {
    Recounted done;
    Bytes after;
    do {
        const auto page = until_own_turn([&] { return recount_page(after, done); });
        if (!page) return std::unexpected(page.error());
    } while (!after.empty());
    for (unsigned looks = 0; looks < kRecountTriesMax; ++looks) {
        const auto answer = session_.run(statements::kCountErrors, {});
        if (!answer) return std::unexpected(answer.error());
        if (answer->rows.empty()) return done;
        PoolCounts errors;
        for (const Row& row : answer->rows) {
            errors[{kind_of(row.at(0)), id_of(row.at(1)), id_of(row.at(2))}] = {
                number_of(row.at(3)), number_of(row.at(4)), 0, 0, 0};
        }
        const auto corrected = until_own_turn([&] { return correct_counts(errors); });
        if (!corrected) return std::unexpected(corrected.error());
        done.pools_corrected = std::max(done.pools_corrected, errors.size());
    }
    return std::unexpected(SessionError{SessionError::Kind::Retry,
                                        "somebody else keeps changing the table lease_count"});
}

SessionResult<bool> SqlLeaseIndex::turn(LeaseCounts& counts, const Configs& configs,
                                        Duration patience,
                                        const std::function<void()>& before_write) {
    rows_.clear();
    auto state = read_state(counts);
    if (!state) return std::unexpected(state.error());
    const Duration age = state->now - state->turned_at;
    // Whoever stands in for a silent one goes on without a pause.
    const bool is_own = state->version > 0 && state->version == counts.own_version;
    if (!is_own && age >= Duration{} && age < patience) return false;
    // At the very first the walk finds all that was before.
    if (state->version == 0) state->changed_at = state->now - kChangesOverlap;
    const auto all = read_changes(*state);
    if (!all) return all;
    if (const auto compared = compare(*state, *all); !compared) {
        return std::unexpected(compared.error());
    }
    const PoolCounts counted = count_rows(configs);
    before_write();
    if (auto written = commit(*state, counted); !written.value_or(false)) return written;
    for (const auto& [pool, count] : counted) counts.pools[pool] += count;
    counts.version = counts.own_version = state->version + 1;
    counts.complete = state->is_complete;
    return !*all || !state->is_complete;
}

}  // namespace leasehold
