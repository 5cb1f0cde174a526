#include "events/subscriber_world.h"

#include <limits>

#include "base/check.h"
#include "store/events/change_events.h"

namespace leasehold::sim {

std::shared_ptr<SubscriberWorld> SubscriberWorld::for_run(std::uint64_t seed, bool restores,
                                                          bool writes_late, Timeline& timeline,
                                                          Oracle& oracle, Counts& counts) {
    if (restores || seed % 3 == 1) return nullptr;
    return std::make_shared<SubscriberWorld>(Random(~seed), writes_late, timeline, oracle, counts);
}

SubscriberWorld::SubscriberWorld(Random random, bool writes_late, Timeline& timeline,
                                 Oracle& oracle, Counts& counts)
    : random_(random),
      writes_late_(writes_late),
      timeline_(timeline),
      oracle_(oracle),
      counts_(counts) {}

void SubscriberWorld::subscribe(SimDatabase& database) {
    database_ = &database;
    const LeaseEventKinds kinds = writes_late_ ? 0 : ~LeaseEventKinds{0};
    for (const Family family : {Family::V4, Family::V6}) {
        check(database.rows.events().subscribe({id_of(family), kinds}).has_value(),
              "the memory store refuses a subscriber");
    }
}

void SubscriberWorld::deliver(std::span<const StoredEvent> events) {
    for (const StoredEvent& stored : events) {
        const bool is_new = delivered_.insert(stored.id).second;
        counts_.add(is_new ? "events delivered" : "events delivered again");
        if (!is_new) continue;
        if (const auto fault = replica_.apply(stored.event)) oracle_.broken("events: " + *fault);
    }
}

void SubscriberWorld::compare_with_table() {
    MemoryDatabase& rows = database_->rows;
    for (const Family family : {Family::V4, Family::V6}) {
        constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();
        deliver(rows.events().read(id_of(family), kAll, 0).value());
    }
    if (const auto fault = replica_.difference(rows.rows(), rows.now())) {
        oracle_.broken("events: " + *fault);
    }
}

void SubscriberWorld::committed(std::span<const LeaseEvent> events) {
    const Duration delay{100 + static_cast<std::int64_t>(random_.below(1900))};
    timeline_.after(delay, [this, late = std::vector(events.begin(), events.end())] {
        if (database_->down) return;
        for (const LeaseEvent& event : late) {
            (void)database_->rows.events().add(id_of(family_of_lease(event.lease.address)), event);
        }
    });
}

}  // namespace leasehold::sim
