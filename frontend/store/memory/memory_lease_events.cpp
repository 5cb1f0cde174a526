// The members of MemoryDatabase that make lease events.

#include <algorithm>
#include <iterator>
#include <utility>

#include "domain/overlap.h"
#include "store/events/change_events.h"
#include "store/lease_table/reclaim_rule.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold {

EventNeeds MemoryDatabase::event_needs(Family family) const {
    return audience_at(now()).needs(family);
}

Audience MemoryDatabase::audience_at(DatabaseTime now) const {
    return {options_, events_.named_subscribers(now)};
}

void MemoryDatabase::publish(std::vector<LeaseEvent> events) {
    std::unique_lock lock(mutex_);
    publish(lock, audience_at(clock_()), std::move(events));
}

void MemoryDatabase::publish(std::unique_lock<std::mutex>& lock, const Audience& audience,
                             std::vector<LeaseEvent> events) {
    for (LeaseEvent& event : events) event.frontend = options_.frontend;
    events_.insert(audience.rows_of(events));
    lock.unlock();
    audience.tell_listener(std::move(events));
}

/// As in SQL (sql_overlap.h), a new IPv6 lease reclaims the expired leases that it overlaps.
void MemoryDatabase::reclaim_overlapped(const Claim& claim, DatabaseTime now,
                                        std::uint64_t write_id) {
    if (claim.lease.kind == LeaseKind::V4) return;
    std::vector<Lease> expired;
    any_in_way(rows_, claim, [&](const Lease& row) {
        if (row.state != LeaseState::Registered && is_in_way(space_of(row), claim) &&
            reclaim_rule(row, now, 0, options_.skew_margin) == Reclaim::Mark &&
            !is_locked(row.address)) {
            expired.push_back(row);
        }
        return false;  // visit them all
    });
    // Another write_id, or the rows would seem to have been written by the exchange.
    for (Lease& row : expired) put(reclaimed_row(std::move(row), now, write_id ^ 1U));
}

std::vector<LeaseEvent> MemoryDatabase::events_of(std::span<const Writes> batch,
                                                  std::span<const Outcome> outcomes,
                                                  RowsBefore written, DatabaseTime now) {
    std::vector<LeaseEvent> of_exchanges;
    for (std::size_t i = 0; i < batch.size(); ++i) {
        if (outcomes[i].kind != Outcome::Kind::Applied) continue;
        for (const Ip& address : written_addresses(batch[i])) {
            const std::optional<Lease> before = std::move(written.at(address));
            written.erase(address);
            Lease& after = rows_.at(address);
            add_write_events(batch[i], before ? &*before : nullptr, after, now, of_exchanges);
            if (before && prolongs_probation(*before, after)) after.expires_at = before->expires_at;
        }
    }
    // The remaining rows were reclaimed for a new lease, so they end before it begins.
    std::vector<LeaseEvent> events;
    for (const auto& [address, before] : written) {
        auto event = before ? reclaim_event(*before, rows_.at(address)) : std::nullopt;
        if (event) events.push_back(std::move(*event));
    }
    std::ranges::move(of_exchanges, std::back_inserter(events));
    return events;
}

}  // namespace leasehold
