#include "store/events/sql_outbox.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "store/cells.h"
#include "store/events/change_events.h"
#include "store/events/event_statements.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/lease_statements.h"

namespace leasehold {
namespace {

/// Bodies in one INSERT. As hexadecimal text they stay far below MySQL's max_allowed_packet.
constexpr std::size_t kInsertedBytesMax = std::size_t{1} << 20;

/// The statements point into `rows`. SQLite has no round trips to save, and takes one row each.
void add_inserts(std::span<const EventRow> rows, Dialect dialect,
                 std::vector<BoundStatement>& steps) {
    std::size_t bytes = kInsertedBytesMax;
    for (const EventRow& row : rows) {
        if (dialect == Dialect::Sqlite || bytes >= kInsertedBytesMax) {
            steps.push_back({&statements::kEventsInsert, std::vector(3, Argument::list({}))});
            bytes = 0;
        }
        std::vector<Argument>& columns = steps.back().arguments;
        add_row(columns, {row.subscriber_key, row.at.us, ByteView(row.body)});
        bytes += row.body.size();
    }
}

}  // namespace

SessionResult<LockedLeases> LockedLeases::from(Answer answer) {
    LockedLeases locked;
    for (Row& row : answer.rows) {
        locked.now = {number_of(row.at(0))};
        auto lease = read_lease(std::move(row), 1);
        if (!lease) {
            return std::unexpected(
                SessionError{SessionError::Kind::Refused, lease.error().message});
        }
        const Ip address = lease->address;
        locked.rows.emplace(address, std::move(*lease));
    }
    return locked;
}

const Lease* LockedLeases::find(const Ip& address) const {
    const auto found = rows.find(address);
    return found == rows.end() ? nullptr : &found->second;
}

SqlOutbox::SqlOutbox(Session& session, const StoreOptions& options, SubscriberList subscribers)
    : session_(session), options_(options), audience_(options, std::move(subscribers)) {}

bool SqlOutbox::wants(LeaseEventKinds kinds, std::span<const Ip> addresses) const {
    return std::ranges::any_of(addresses, [&](const Ip& address) {
        return audience_.wants(family_of_lease(address), kinds);
    });
}

SessionResult<LockedLeases> SqlOutbox::lock(const Statement& statement,
                                            std::span<const Argument> arguments) {
    return session_.run(statement, arguments).and_then(LockedLeases::from);
}

void SqlOutbox::resolve_doubts(const LockedLeases& before) {
    const auto is_committed = [&](const Transaction& attempt) {
        return std::ranges::any_of(attempt.written, [&](const Version& version) {
            const Lease* row = before.find(version.address);
            return row != nullptr && row->write_id == version.write_id &&
                   row->subnet_id == version.subnet_id && row->expires_at == version.expires_at;
        });
    };
    // Several attempts may have written the same version. Only the last can have been committed.
    const auto last = std::find_if(in_doubt_.rbegin(), in_doubt_.rend(), is_committed);
    if (last == in_doubt_.rend()) return;
    resolved_.push_back(std::move(last->events));
    std::erase_if(in_doubt_, is_committed);
}

void SqlOutbox::add(std::vector<LeaseEvent> events, const Lease& after) {
    if (events.empty()) return;
    for (LeaseEvent& event : events) {
        event.frontend = options_.frontend;
        // Receivers must not take a repeat's own events for copies of an earlier attempt's.
        event.write_id ^= doubts_ << 1U;
        open_.events.push_back(std::move(event));
    }
    open_.written.push_back({after.address, after.write_id, after.subnet_id, after.expires_at});
}

SessionResult<std::size_t> SqlOutbox::reclaim(std::span<const Ip> addresses, Duration skew_margin,
                                              std::uint64_t write_id) {
    std::vector<Argument> arguments = {Argument::list({}), Argument::scalar(skew_margin.us),
                                       Argument::scalar(std::bit_cast<std::int64_t>(write_id))};
    std::vector<Scalar>& listed = arguments.front().values;
    for (const Ip& address : addresses) listed.emplace_back(address.bytes());
    const auto before = lock(statements::kLockExpired, arguments);
    if (!before) return std::unexpected(before.error());
    resolve_doubts(*before);

    // Mark only the locked rows: others may have expired, or been unlocked, since.
    listed.clear();
    for (const auto& [address, row] : before->rows) {
        if (row.state == LeaseState::ExpiredReclaimed || row.state == LeaseState::Released)
            continue;
        listed.emplace_back(address.bytes());
        const Lease after = reclaimed_row(row, before->now, write_id);
        if (auto event = reclaim_event(row, after)) add({std::move(*event)}, after);
    }
    if (listed.empty()) return 0;
    const auto marked = session_.run(statements::kReclaimMark, arguments);
    if (!marked) return std::unexpected(marked.error());
    if (marked->affected == listed.size()) return marked->affected;
    return std::unexpected(SessionError{SessionError::Kind::Retry,
                                        "the database's clock was set back during a reclaim"});
}

SessionResult<std::size_t> SqlOutbox::move(std::span<const Argument> arguments,
                                           std::uint64_t event_id) {
    const auto before = lock(statements::kLockLeases, arguments.first(1));
    if (!before) return std::unexpected(before.error());
    resolve_doubts(*before);
    const auto moved = session_.run(statements::kMove, arguments);
    if (!moved) return std::unexpected(moved.error());
    const auto after = lock(statements::kLockLeases, arguments.first(1));
    if (!after) return std::unexpected(after.error());
    for (const auto& [address, old_row] : before->rows) {
        const Lease& row = after->rows.at(address);
        if (auto event = move_event(old_row, row, event_id)) add({std::move(*event)}, row);
    }
    return moved->affected;
}

SessionResult<void> SqlOutbox::commit(const Commit& commit) {
    using enum SessionError::Kind;
    Transaction transaction = std::exchange(open_, {});
    std::vector<BoundStatement> steps;
    steps.reserve(transaction.restored.size() + 1);
    for (const Lease& row : transaction.restored) {
        steps.push_back(
            {&statements::kRestoreEnd,
             {Argument::scalar(row.address.bytes()), Argument::scalar(row.expires_at.us)}});
    }
    const std::vector<EventRow> rows = audience_.rows_of(transaction.events);
    const bool inserts = !rows.empty() && !refusal_;
    if (inserts) add_inserts(rows, session_.dialect(), steps);

    auto done = commit(steps);
    const bool is_in_doubt = !done && done.error().kind == InDoubt;
    if (refusal_ && !rows.empty() && (done || is_in_doubt)) {
        options_.subscribers->faults().report(OutboxFault::EventsLost, rows.size(), *refusal_);
    }
    if (done) {
        tell_resolved();
        audience_.tell_listener(std::move(transaction.events));
    } else if (is_in_doubt) {
        ++doubts_;
        in_doubt_.push_back(std::move(transaction));
    } else if (inserts && (done.error().kind == Unusable || done.error().kind == Refused)) {
        refusal_ = done.error().message;
        done.error().kind = Retry;
    }
    return done;
}

SessionResult<std::size_t> SqlOutbox::in_transaction(
    const std::function<SessionResult<std::size_t>()>& work) {
    start_transaction();
    if (auto begun = session_.begin(); !begun) return std::unexpected(begun.error());
    SessionResult<std::size_t> done = work();
    if (!done) {
        session_.rollback();
        return done;
    }
    return commit([&](auto steps) { return session_.commit_with(steps); }).transform([&] {
        return *done;
    });
}

void SqlOutbox::tell_resolved() {
    for (std::vector<LeaseEvent>& events : std::exchange(resolved_, {})) {
        audience_.tell_listener(std::move(events));
    }
}

}  // namespace leasehold
