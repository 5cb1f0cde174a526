#include "store/access/audit_store.h"

#include <algorithm>
#include <deque>

#include "store/access/audit_statements.h"
#include "store/cells.h"
#include "store/events/audience.h"
#include "store/events/event_body.h"
#include "store/events/event_statements.h"
#include "store/events/sql_event_store.h"
#include "store/reports/report_store.h"
#include "store/sql/database.h"

namespace leasehold {
namespace {

/// Few enough for SQLite, where clients wait while they are deleted.
constexpr std::int64_t kAuditExpiredAtOnce = 2000;

BoundStatement result_record(const AuditEntry& entry, std::int64_t part) {
    constexpr std::string_view kEmpty = "";
    return {&statements::kAuditAdd,
            scalars_of({entry.last_at.us, entry.id, part, kEmpty, kEmpty, kEmpty, kEmpty, kEmpty,
                        kEmpty, kEmpty, kEmpty, entry.outcome,
                        part == 1 ? std::string_view(entry.text) : kEmpty})};
}

AuditEntry audit_entry_in(const Row& row) {
    const auto text = [&](std::size_t column) { return string_of(row.at(column)); };
    return {.id = number_of(row.at(0)),
            .user = text(1),
            .authenticated_by = text(2),
            .token = text(3),
            .address = text(4),
            .frontend = text(5),
            .action = text(6),
            .service = text(7),
            .arguments = text(8),
            .outcome = text(9),
            .text = text(10),
            .count = std::max<std::int64_t>(number_of(row.at(11)), 1),
            .at = {number_of(row.at(12))},
            .last_at = {number_of(row.at(13))}};
}

/// The keys of the subscribers that take the audit trail.
Result<std::vector<std::int64_t>> audit_subscribers(Database& database) {
    const auto rows = database.run(statements::kSubscribers, {});
    if (!rows) return std::unexpected(rows.error());
    std::vector<std::int64_t> keys;
    for (const Subscription& subscription : named_subscriptions(*rows)) {
        if (has_audit_kind(subscription.kinds)) keys.push_back(subscriber_key(subscription.id));
    }
    return keys;
}

/// Deliverers keep the order of each address, and a rejected event holds up only its own. So each
/// entry gets an address that is made of its id.
Bytes audit_event_body(const AuditEntry& entry) {
    Writer address;
    address.u64(0);
    address.u64(static_cast<std::uint64_t>(entry.id));
    LeaseEvent event;
    event.kind = LeaseEventKind::Audit;
    event.write_id = static_cast<std::uint64_t>(entry.count);
    event.frontend = entry.frontend;
    event.lease.address = Ip::from_bytes(address.view()).value();
    event.entry = std::make_shared<const AuditEntry>(entry);
    return encode_event_body(event, /*with_reply=*/false).bytes;
}

}  // namespace

BoundStatement opening_record(const AuditEntry& entry) {
    return {&statements::kAuditAdd,
            scalars_of({entry.at.us, entry.id, std::int64_t{0}, entry.user, entry.authenticated_by,
                        entry.token, entry.address, entry.frontend, entry.action, entry.service,
                        entry.arguments, audit_outcome::kUnfinished, std::string_view("")})};
}

Result<void> AuditStore::write(std::span<const AuditEntry> entries,
                               std::span<const std::int64_t> subscribers) {
    std::vector<BoundStatement> steps;
    std::deque<Bytes> bodies;  // the steps point into them
    for (const AuditEntry& entry : entries) {
        steps.push_back(opening_record(entry));
        steps.push_back(result_record(entry, 1));
        if (entry.count > 1) steps.push_back(result_record(entry, entry.count));
        if (subscribers.empty()) continue;
        const ByteView body = bodies.emplace_back(audit_event_body(entry));
        for (const std::int64_t key : subscribers)
            steps.push_back({&statements::kEventAdd, scalars_of({key, body})});
    }
    return database_.write(steps);
}

Result<std::string> AuditStore::add(std::span<const AuditEntry> entries) {
    if (entries.empty()) return "";
    const auto subscribers = audit_subscribers(database_);
    const auto whole = subscribers.and_then([&](const auto& keys) { return write(entries, keys); });
    if (whole) return "";
    const bool had_no_events = subscribers && subscribers->empty();
    if (whole.error().kind != Error::Kind::Other || had_no_events)
        return std::unexpected(whole.error());
    return write(entries, {}).transform([&] { return whole.error().message; });
}

Result<std::vector<AuditEntry>> AuditStore::entries(const AuditQuery& query) {
    const std::string user = query.user.empty() ? "%" : like_literal(query.user);
    const std::string action = like_literal(query.action_prefix) + "%";
    const std::string outcome = query.outcome + "%";
    const std::string arguments = "%" + like_literal(query.in_arguments) + "%";
    const auto values =
        scalars_of({user, action, outcome, arguments, query.since.us, query.before.us,
                    query.before_id, static_cast<std::int64_t>(query.limit)});
    return database_.run(statements::kAuditEntries, values).transform(each_row(audit_entry_in));
}

Result<DatabaseTime> AuditStore::time_back(DatabaseTime before, std::int64_t records) {
    return database_.run(statements::kAuditFloor, scalars_of({before.us, records}))
        .transform([](const Answer& answer) {
            return DatabaseTime{answer.rows.empty() ? 0 : number_of(answer.rows[0].at(0))};
        });
}

Result<bool> AuditStore::expire() {
    const auto due = database_.run(statements::kAuditExpired, scalars_of({kAuditExpiredAtOnce}));
    if (!due) return std::unexpected(due.error());
    if (due->rows.empty()) return false;
    const std::int64_t until = number_of(due->rows.back().at(0));
    return database_.write({{&statements::kAuditExpire, scalars_of({until})}}).transform([&] {
        return std::ssize(due->rows) == kAuditExpiredAtOnce;
    });
}

Result<std::int64_t> AuditStore::retention_days() {
    return database_.run(statements::kAuditRetention, {}).transform([](const Answer& answer) {
        return number_of(answer.rows.at(0).at(0));
    });
}

Result<void> AuditStore::set_retention_days(std::int64_t days) {
    return database_.write({{&statements::kAuditRetentionSet, scalars_of({days})}});
}

}  // namespace leasehold
