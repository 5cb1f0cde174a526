#include "events/backlog_watch.h"

#include <gtest/gtest.h>

#include "events/trouble.h"
#include "tests/events/outbox_lab.h"

namespace leasehold::test {
namespace {

struct Watching : testing::Test, OutboxLab {
    BacklogWatch own{"a", clock, notes}, other{"b", clock, notes};
    const SubscriberId id{Family::V4, "billing"};

    std::size_t subscriptions() const { return events().subscriptions()->size(); }
};

TEST_F(Watching, SubscribesAtItsFirstTickAndKeepsTheSubscriptionAlive) {
    own.configure({subscriber("routes@a")});
    own.tick(store);
    EXPECT_EQ(subscriptions(), 1U);
    run_for(seconds(4000), own, other);
    EXPECT_EQ(other.status().subscribers.at(0).holder, "a");
    EXPECT_TRUE(noted.empty());
}

TEST_F(Watching, ShowsAnOldBacklogOnEveryFrontendThatHasTheSubscriber) {
    own.configure({subscriber("billing")});
    store.duties->take_duty({duty_of(id), "c", 3}, seconds(600)).value();
    add(id, 1, 3);
    run_for(seconds(59), own, other);
    EXPECT_TRUE(troubles_of(own.status()).empty());
    run_for(seconds(20), own, other);
    EXPECT_EQ(own.status().subscribers.at(0).holder, "c");
    EXPECT_EQ(
        troubles_of(own.status()).at(0).full_text(),
        "the DHCPv4 subscriber 'billing' has a backlog of 3 events, the oldest from 78 s ago");
    EXPECT_TRUE(troubles_of(other.status()).empty());
}

TEST_F(Watching, DropsTheOldestEventsBeyondEitherLimit) {
    own.configure(
        {subscriber("billing", {.name = "", .backlog_age_max_s = 30, .backlog_max = 10})});
    add(id, 1, 25);
    run_for(seconds(5), own);
    EXPECT_EQ(events().read(id, 1, 0)->front().event.write_id, 16U);
    EXPECT_NE(said(DeliveryNote::Lost).find("its oldest 15 events"), std::string::npos);
    run_for(seconds(30), own);
    EXPECT_EQ(own.status().subscribers.at(0).dropped, 25U);
    EXPECT_EQ(troubles_of(own.status()).size(), 1U);
    run_for(seconds(601), own);
    EXPECT_TRUE(troubles_of(own.status()).empty());
}

TEST_F(Watching, LimitsTheBacklogOfAFrontendThatIsGoneAndFinallyRemovesIt) {
    const SubscriberSettings limits{.name = "", .backlog_max = 10};
    const DurableSubscriber gone = subscriber("routes@gone", limits);
    EXPECT_TRUE(events().subscribe(gone.subscription()));
    own.configure({subscriber("routes@a", limits)});
    add(gone.id, 1, 25);
    run_for(seconds(3590), own);
    EXPECT_EQ(backlog(gone.id), 10U);
    add(gone.id, 26, 27);
    run_for(seconds(100), own);
    EXPECT_EQ(backlog(gone.id), 0U);
    EXPECT_EQ(subscriptions(), 1U);
    EXPECT_TRUE(troubles_of(own.status()).empty());
}

TEST_F(Watching, RemovesASubscriberADayAfterTheLastFrontendDroppedIt) {
    own.configure({subscriber("billing")});
    own.tick(store);
    own.configure({});
    run_for(seconds(86'390), own);
    EXPECT_FALSE(own.has_nothing_to_watch());
    run_for(seconds(110), own);
    EXPECT_EQ(subscriptions(), 0U);
    EXPECT_TRUE(own.has_nothing_to_watch());
}

TEST_F(Watching, GivesAFrontendTimeToReturnAfterAnOutageAndReportsTheGap) {
    own.configure({subscriber("routes@a")});
    run_for(seconds(1), own, other);
    now = now + seconds(7200);
    run_for(seconds(30), other);
    EXPECT_EQ(subscriptions(), 1U);
    run_for(seconds(100), own, other);
    EXPECT_EQ(said(DeliveryNote::Removed), "");
    EXPECT_NE(said(DeliveryNote::Lost).find("had lapsed"), std::string::npos);
    EXPECT_EQ(said(DeliveryNote::Lost).find("audit-log"), std::string::npos);
}

TEST_F(Watching, SaysHowToFillAGapInTheAuditTrail) {
    SubscriberSettings settings;
    settings.kinds = bit_of(LeaseEventKind::Audit);
    own.configure({subscriber("siem", settings)});
    run_for(seconds(1), own);
    now = now + seconds(90'000);
    run_for(seconds(100), own);
    EXPECT_NE(said(DeliveryNote::Lost).find("audit-log"), std::string::npos);
}

}  // namespace
}  // namespace leasehold::test
