#pragma once
// An outbox in memory on virtual time, and a receiver whose answers a test decides.

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "events/receiver.h"
#include "events/status.h"
#include "events/subscriptions.h"
#include "store/memory/memory_lease_store.h"

namespace leasehold::test {

/// `number` becomes the write_id, by which tests tell events apart.
inline LeaseEvent numbered_event(std::uint64_t number, std::uint32_t host = 0) {
    LeaseEvent event;
    event.write_id = number;
    event.frontend = "a";
    event.lease.address =
        Ip::v4(0x0a000000 + (host == 0 ? static_cast<std::uint32_t>(number) : host));
    return event;
}

using Numbers = std::vector<std::uint64_t>;

inline Numbers numbers_from(std::uint64_t first, std::uint64_t last) {
    Numbers numbers;
    for (std::uint64_t number = first; number <= last; ++number) numbers.push_back(number);
    return numbers;
}

/// Takes a batch as a whole or not at all, like a webhook.
struct FakeReceiver : Receiver {
    bool is_away = false, rejects_by_silence = false;
    std::function<bool(const LeaseEvent&)> rejects = [](const LeaseEvent&) { return false; };
    std::function<bool(const LeaseEvent&)> is_pending = [](const LeaseEvent&) { return false; };
    std::function<void()> while_called = [] {};
    Duration retry_after;
    Numbers got;
    unsigned calls = 0, calls_when_forgetting = 0;

    void forget() override { calls_when_forgetting = calls; }
    Delivery deliver(std::span<const LeaseEvent> events) override {
        ++calls;
        while_called();
        if (is_away) return {Delivery::Kind::Away, 0, "away", false, retry_after};
        for (const LeaseEvent& event : events) {
            if (!rejects(event)) continue;
            return {.kind = Delivery::Kind::Rejected,
                    .error = "rejected",
                    .may_be_outage = rejects_by_silence};
        }
        for (std::size_t taken = 0; taken < events.size(); ++taken) {
            if (is_pending(events[taken])) return {Delivery::Kind::Pending, taken};
            got.push_back(events[taken].write_id);
        }
        return {Delivery::Kind::Done, events.size()};
    }
};

struct OutboxLab {
    OutboxLab() = default;
    OutboxLab(const OutboxLab&) = delete;  // its functions capture `this`
    OutboxLab& operator=(const OutboxLab&) = delete;

    MonotonicTime now{seconds(1000).us};
    std::function<MonotonicTime()> clock = [this] { return now; };
    std::shared_ptr<MemoryDatabase> database =
        std::make_shared<MemoryDatabase>([this] { return DatabaseTime{now.us}; });
    Stores store = memory_stores(database, Random(1));
    std::vector<std::pair<DeliveryNote, std::string>> noted;
    DeliveryNotes notes = [this](DeliveryNote note, const std::string& about,
                                 const std::string& text) {
        noted.emplace_back(note, about + text);
    };

    static DurableSubscriber subscriber(const std::string& name, SubscriberSettings settings = {}) {
        const SubscriberId id{Family::V4, name};
        settings.name = configured_name_of(id);
        settings.mode = frontend_of(id).empty() ? DeliveryMode::Once : DeliveryMode::Everywhere;
        return {id, std::make_shared<const SubscriberSettings>(std::move(settings))};
    }
    EventStore& events() const { return database->events(); }
    void add(const SubscriberId& id, std::uint64_t first, std::uint64_t last,
             std::uint32_t host = 0) {
        for (const std::uint64_t number : numbers_from(first, last)) {
            EXPECT_TRUE(events().add(id, numbered_event(number, host)));
        }
    }
    std::uint64_t backlog(const SubscriberId& id) const { return events().backlog(id)->events; }
    std::string said(DeliveryNote wanted) const {
        std::string all;
        for (const auto& [note, text] : noted) all += note == wanted ? text + "\n" : "";
        return all;
    }
    /// Ticks each of `parts` whenever one of them asks for it. A tick takes 0.1 ms.
    template <class... Parts>
    void run_for(Duration length, Parts&... parts) {
        for (const MonotonicTime end = now + length; now < end;) {
            now = std::max(now + Duration{100}, std::min({end, parts.tick(store)...}));
        }
    }
};

}  // namespace leasehold::test
