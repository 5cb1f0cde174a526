#include "server/events/events_service.h"

#include <gtest/gtest.h>

#include <atomic>

#include "config/load.h"
#include "control/controlled_frontend.h"
#include "server/observer/counters.h"
#include "tests/events/outbox_lab.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

struct EventsAsService : testing::Test {
    /// Blocks while the test says so, as a slow webhook does.
    struct Gated : Receiver {
        explicit Gated(EventsAsService& owner) : test(owner) { ++test.made; }
        Delivery deliver(std::span<const LeaseEvent> events) override {
            ++test.calls;
            comes_true([&] { return !test.blocks || interrupted; });
            if (interrupted) return {Delivery::Kind::Away, 0, "interrupted"};
            return {Delivery::Kind::Done, events.size()};
        }
        void interrupt() override { interrupted = true; }

        EventsAsService& test;
        std::atomic<bool> interrupted = false;
    };

    std::atomic<unsigned> made = 0, calls = 0, sessions = 0;
    std::atomic<bool> blocks = false;
    std::atomic<std::int64_t> ahead_us = 0;
    std::shared_ptr<MemoryDatabase> database = std::make_shared<MemoryDatabase>(
        [this] { return DatabaseTime{monotonic_now().us + ahead_us}; });
    const SubscriberId id{Family::V4, "s"};
    const Log log = silent_log();
    Counters counters;
    EventsService service{{"a",
                           [this](const SessionPurpose&) {
                               ++sessions;
                               return memory_stores(database, Random(1));
                           },
                           log, counters, nullptr,
                           [this](const SubscriberSettings&, const RulesInUse&,
                                  const EventsSetup&) { return std::make_unique<Gated>(*this); }}};

    void use(const std::string& subscribers) {
        const std::string text = "Dhcp4: {event-subscribers: [" + subscribers + "]}";
        service.prepare(parse_config(text, "test").configs, {})->apply();
    }
    std::string holder() { return database->dns().backlog(Family::V4, duty_of(id))->keeper; }
    void start_with_a_blocked_delivery() {
        blocks = true;
        use("{name: s, program: /p}");
        service.start();
        EXPECT_TRUE(database->events().add(id, test::numbered_event(1)));
        ASSERT_TRUE(comes_true([&] { return calls == 1; }));
    }
};

TEST_F(EventsAsService, OpensNoSessionWithoutSubscribers) {
    use("");
    service.start();
    EXPECT_TRUE(service.stop(kPatience));
    EXPECT_EQ(sessions, 0U);
}

TEST_F(EventsAsService, HasSubscribedWhenItHasStarted) {
    use("{name: s, program: /p}");
    service.start();
    EXPECT_EQ(database->events().subscriptions()->size(), 1U);
}

TEST_F(EventsAsService, RestartsAReceiverOnlyIfItsEntryChangesAndNeverWaitsForIt) {
    start_with_a_blocked_delivery();
    use("{name: s, program: /p}");
    use("{name: s, program: /p}, {name: t, program: /p}");
    ASSERT_TRUE(comes_true([&] { return made == 2; }));
    blocks = false;
    ASSERT_TRUE(comes_true([&] {
        FrontendStatus status;
        service.report(status);
        return status.events.subscribers.at(0).tally.delivered == 1;
    }));
    EXPECT_EQ(made, 2U);
    use("{name: s, program: /q}");
    ASSERT_TRUE(comes_true([&] { return made == 3; }));
    EXPECT_EQ(holder(), "a");
    use("");
    EXPECT_TRUE(comes_true([&] { return holder().empty(); }));
}

TEST_F(EventsAsService, RenewsTheDutyDuringASlowDeliveryAndReleasesItAtTheEnd) {
    start_with_a_blocked_delivery();
    ahead_us = kDutyLength.us;
    EXPECT_TRUE(comes_true([&] { return holder() == "a"; }));
    EXPECT_EQ(calls, 1U);
    EXPECT_TRUE(service.stop(kPatience));
    EXPECT_EQ(holder(), "");
    EXPECT_EQ(database->events().backlog(id)->events, 1U);
}

}  // namespace
}  // namespace leasehold
