#include "events/reader_part.h"

#include "node.h"

namespace leasehold::sim {

ReaderPart::ReaderPart(const Surroundings& around, Process& process)
    : subscriber_(*around.subscriber),
      outbox_(around.database.rows.events()),
      session_(around.database, process, subscriber_.split_random(), around.scenario, fiber_,
               [](bool) {}) {
    fiber_ = std::make_shared<Fiber>([this](Fiber&) {
        for (;;) {
            session_.sleep(milliseconds(static_cast<std::int64_t>(session_.random().below(8000))));
            deliver_once(Family::V4);
            deliver_once(Family::V6);
        }
    });
    fiber_->resume();
}

void ReaderPart::deliver_once(Family family) {
    constexpr std::size_t kEventsAtOnce = 32;
    const SubscriberId id = SubscriberWorld::id_of(family);
    const auto events = session_.attempt<std::vector<StoredEvent>>(
        [&outbox = outbox_, id] { return outbox.read(id, kEventsAtOnce, 0).value(); });
    if (!events || events->empty()) return;
    subscriber_.deliver(*events);
    std::vector<std::uint64_t> ids;
    ids.reserve(events->size());
    for (const StoredEvent& event : *events) ids.push_back(event.id);
    session_.attempt<bool>(
        [&outbox = outbox_, id, ids] { return outbox.erase(id, ids, false).has_value(); });
}

}  // namespace leasehold::sim
