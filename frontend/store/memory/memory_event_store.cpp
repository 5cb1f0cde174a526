#include "store/memory/memory_event_store.h"

#include <utility>

#include "store/events/event_body.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold {

Result<void> MemoryEventStore::subscribe(const Subscription& subscription) {
    if (auto valid = check_subscriber_id(subscription.id); !valid) return valid;
    const DatabaseTime now = leases_.now();
    const std::lock_guard lock(mutex_);
    Subscription& stored = subscriptions_[subscription.id];
    const std::uint64_t dropped = stored.dropped;
    stored = subscription;
    stored.named_at = now;
    stored.dropped = dropped;
    return {};
}

Result<void> MemoryEventStore::unsubscribe(const SubscriberId& id) {
    const std::lock_guard lock(mutex_);
    subscriptions_.erase(id);
    return {};
}

Result<std::vector<Subscription>> MemoryEventStore::subscriptions() {
    const std::lock_guard lock(mutex_);
    std::vector<Subscription> all;
    all.reserve(subscriptions_.size());
    for (const auto& [id, subscription] : subscriptions_) all.push_back(subscription);
    return all;
}

Result<std::vector<StoredEvent>> MemoryEventStore::read(const SubscriberId& id, std::size_t limit,
                                                        std::uint64_t after) {
    const std::lock_guard lock(mutex_);
    auto& rows = rows_[subscriber_key(id)];
    std::vector<StoredEvent> events;
    for (auto row = rows.upper_bound(after); row != rows.end() && events.size() < limit;) {
        auto event = decode_event_body(row->second.body);
        if (!event) {
            row = rows.erase(row);
            count_dropped(id, 1);
            continue;
        }
        event->at = row->second.at;
        events.push_back({row->first, std::move(*event)});
        ++row;
    }
    return events;
}

Result<void> MemoryEventStore::erase(const SubscriberId& id,
                                     std::span<const std::uint64_t> event_ids, bool as_dropped) {
    const std::lock_guard lock(mutex_);
    auto& rows = rows_[subscriber_key(id)];
    std::size_t erased = 0;
    for (const std::uint64_t event_id : event_ids) erased += rows.erase(event_id);
    if (as_dropped) count_dropped(id, erased);
    return {};
}

Result<std::size_t> MemoryEventStore::drop(const SubscriberId& id, DatabaseTime before,
                                           std::uint64_t keep) {
    const std::lock_guard lock(mutex_);
    auto& rows = rows_[subscriber_key(id)];
    std::size_t dropped = 0;
    for (; dropped < kDropMax && !rows.empty(); ++dropped) {
        if (rows.size() <= keep && rows.begin()->second.at >= before) break;
        rows.erase(rows.begin());
    }
    count_dropped(id, dropped);
    return dropped;
}

Result<EventBacklog> MemoryEventStore::backlog(const SubscriberId& id) {
    EventBacklog backlog{leases_.now()};
    const std::lock_guard lock(mutex_);
    const auto& rows = rows_[subscriber_key(id)];
    backlog.events = rows.size();
    if (!rows.empty()) backlog.oldest = rows.begin()->second.at;
    return backlog;
}

Result<void> MemoryEventStore::add(const SubscriberId& id, const LeaseEvent& event) {
    insert({{subscriber_key(id), leases_.now(), encode_event_body(event, true).bytes}});
    return {};
}

SubscriberList MemoryEventStore::named_subscribers(DatabaseTime now) const {
    const std::lock_guard lock(mutex_);
    if (subscriptions_.empty()) return nullptr;
    std::vector<Subscription> named;
    for (const auto& [id, subscription] : subscriptions_) {
        if (is_still_named(subscription, now)) named.push_back(subscription);
    }
    return std::make_shared<const std::vector<Subscription>>(std::move(named));
}

void MemoryEventStore::insert(std::vector<EventRow> rows) {
    const std::lock_guard lock(mutex_);
    for (EventRow& row : rows) {
        auto& queue = rows_[row.subscriber_key];
        queue.emplace_hint(queue.end(), ++last_id_, std::move(row));
    }
}

void MemoryEventStore::count_dropped(const SubscriberId& id, std::size_t events) {
    const auto found = subscriptions_.find(id);
    if (found != subscriptions_.end()) found->second.dropped += events;
}

}  // namespace leasehold
