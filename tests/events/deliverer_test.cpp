#include "events/deliverer.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "tests/events/outbox_lab.h"

namespace leasehold::test {
namespace {

struct Delivering : testing::Test, OutboxLab {
    DurableSubscriber billing = subscriber("billing");
    const SubscriberId id = billing.id;
    FakeReceiver receiver;
    Deliverer first = deliverer_of("a", 1), second = deliverer_of("b", 2);

    Delivering() { EXPECT_TRUE(events().subscribe(billing.subscription())); }
    Deliverer deliverer_of(const std::string& frontend, std::uint64_t instance) {
        return {billing, receiver, {duty_of(id), frontend, instance}, clock, notes};
    }
    std::uint64_t dropped() const { return events().subscriptions()->front().dropped; }
    /// Without the repeats.
    Numbers arrived() const {
        std::set<std::uint64_t> seen;
        Numbers firsts;
        for (const std::uint64_t number : receiver.got) {
            if (seen.insert(number).second) firsts.push_back(number);
        }
        return firsts;
    }
};

TEST_F(Delivering, SendsEachEventOnceInFullBatchesThoughTwoFrontendsRun) {
    add(id, 1, 1200);
    run_for(milliseconds(10), first, second);
    EXPECT_EQ(receiver.got, numbers_from(1, 1200));
    EXPECT_EQ(receiver.calls, 3U);
    EXPECT_EQ(backlog(id), 0U);
    EXPECT_EQ(first.tally().delivered, 1200U);
    EXPECT_FALSE(second.holds_duty());
}

TEST_F(Delivering, KeepsItsDutyButDoesNotReadWhileTheClusterIsQuiet) {
    bool is_quiet = true;
    store.is_quiet = [&](MonotonicTime) { return is_quiet; };
    run_for(seconds(10), first, second);
    add(id, 1, 1);
    run_for(seconds(30), first, second);
    EXPECT_EQ(receiver.calls, 0U);
    EXPECT_FALSE(second.holds_duty());
    is_quiet = false;
    run_for(milliseconds(510), first, second);
    EXPECT_EQ(receiver.got, numbers_from(1, 1));
}

TEST_F(Delivering, NoticesAnEventWithinAQuarterOfASecond) {
    run_for(seconds(60), first);
    add(id, 1, 1);
    run_for(milliseconds(251), first);
    EXPECT_EQ(receiver.got, Numbers{1});
}

TEST_F(Delivering, KeepsUpWithTenThousandEventsASecondThoughEachCallTakes20Ms) {
    std::uint64_t added = 0;
    const MonotonicTime begun = now;
    receiver.while_called = [&] { now = now + milliseconds(20); };
    while (now < begun + seconds(1)) {
        const auto due = static_cast<std::uint64_t>((now - begun).us / 100);
        add(id, added + 1, due);
        added = due;
        run_for(milliseconds(5), first);
    }
    EXPECT_LT(backlog(id), 1000U);
}

TEST_F(Delivering, PassesToAnotherFrontendAtOnceAfterAResignationAndSoonAfterADeath) {
    run_for(seconds(1), first, second);
    first.resign(store);
    add(id, 1, 1);
    run_for(milliseconds(1100), second);
    EXPECT_EQ(receiver.got, Numbers{1});
    add(id, 2, 2);
    run_for(seconds(7), first);
    EXPECT_EQ(receiver.got, Numbers{1});
    run_for(seconds(5), first);
    EXPECT_EQ(receiver.got, (Numbers{1, 2}));
}

TEST_F(Delivering, SendsNothingFromItsQueueAfterAnotherFrontendHasTakenOver) {
    receiver.is_away = true;
    add(id, 1, 1, 7);
    run_for(seconds(1), first);
    receiver.is_away = false;
    add(id, 2, 2, 7);
    run_for(seconds(12), second);
    second.resign(store);
    receiver.calls_when_forgetting = 0;
    run_for(seconds(12), first);
    EXPECT_EQ(receiver.got, (Numbers{1, 2}));
    EXPECT_EQ(receiver.calls_when_forgetting, 0U) << "only a delivery uses the receiver";
    add(id, 3, 3);
    run_for(seconds(12), first);
    EXPECT_EQ(receiver.calls_when_forgetting + 1, receiver.calls);
}

TEST_F(Delivering, NeedsNoDutyForDeliveryEverywhere) {
    const DurableSubscriber own = subscriber("routes@b");
    store.duties->take_duty({duty_of(own.id), "other", 9}, seconds(60)).value();
    Deliverer deliverer(own, receiver, {duty_of(own.id), "b", 2}, clock, notes);
    add(own.id, 1, 3);
    run_for(milliseconds(10), deliverer);
    EXPECT_EQ(receiver.got, numbers_from(1, 3));
}

TEST_F(Delivering, BacksOffWhileTheReceiverIsAwayAndLosesNothing) {
    receiver.is_away = true;
    add(id, 1, 700);
    run_for(seconds(600), first);
    EXPECT_LT(receiver.calls, 80U);
    EXPECT_TRUE(first.tally().is_failing);
    receiver.is_away = false;
    run_for(seconds(11), first);
    EXPECT_EQ(receiver.got, numbers_from(1, 700));
    EXPECT_FALSE(first.tally().is_failing);
    EXPECT_EQ(first.tally().error, "away");
}

TEST_F(Delivering, WaitsAsLongAsTheReceiverAsks) {
    receiver.is_away = true;
    receiver.retry_after = seconds(100);
    add(id, 1, 1);
    run_for(seconds(199), first, second);
    EXPECT_EQ(receiver.calls, 2U);
}

TEST_F(Delivering, WaitsAfterARejectionTooIfTheReceiverAsks) {
    struct Throttling : Receiver {
        Delivery deliver(std::span<const LeaseEvent>) override {
            ++calls;
            return {Delivery::Kind::Rejected, 0, "403", /*is_exact=*/false, seconds(100)};
        }
        unsigned calls = 0;
    } throttling;
    Deliverer deliverer(billing, throttling, {duty_of(id), "c", 3}, clock, notes);
    add(id, 1, 8);
    run_for(seconds(199), deliverer);
    EXPECT_EQ(throttling.calls, 2U);
}

TEST_F(Delivering, StepsDownForAFrontendThatReachesTheReceiver) {
    FakeReceiver reached;
    Deliverer other(billing, reached, {duty_of(id), "c", 3}, clock, notes);
    receiver.is_away = true;
    add(id, 1, 1);
    run_for(seconds(45), first, other);
    EXPECT_EQ(reached.got, Numbers{1});
}

TEST_F(Delivering, NeverDropsAPendingEventAndHoldsUpOnlyItsAddress) {
    receiver.is_pending = [](const LeaseEvent& event) { return event.write_id == 2; };
    add(id, 1, 3);
    add(id, 4, 4, 2);
    for (const std::uint64_t number : numbers_from(5, 100)) {
        add(id, number, number);
        run_for(seconds(1), first);
    }
    EXPECT_EQ(backlog(id), 2U);
    EXPECT_LT(receiver.calls, 400U);
    EXPECT_EQ(first.tally().failures, 0U);
    receiver.is_pending = [](const LeaseEvent&) { return false; };
    receiver.got.clear();
    run_for(seconds(1), first);
    EXPECT_EQ(receiver.got, (Numbers{2, 4}));
}

TEST_F(Delivering, CountsNoRejectionThatMayBeAnOutage) {
    receiver.rejects = [](const LeaseEvent& event) { return event.write_id == 1; };
    receiver.rejects_by_silence = true;
    for (const std::uint64_t number : numbers_from(1, 200)) {
        add(id, number, number);
        run_for(seconds(1), first);
    }
    EXPECT_EQ(backlog(id), 1U);
    EXPECT_LT(receiver.calls, 220U);

    receiver.rejects_by_silence = false;
    for (const std::uint64_t number : numbers_from(201, 240)) {
        add(id, number, number);
        run_for(seconds(1), first);
    }
    EXPECT_EQ(dropped(), 0U) << "the end of an outage may look like one certain rejection";
}

TEST_F(Delivering, DropsARejectedEventAlthoughItsLastTryOutlastsTheProof) {
    const auto is_first = [](const LeaseEvent& event) { return event.write_id == 1; };
    const auto is_none = [](const LeaseEvent&) { return false; };
    receiver.rejects = is_first;
    add(id, 1, 1);
    run_for(seconds(20), first);
    receiver.rejects = is_none;
    receiver.is_pending = is_first;
    add(id, 2, 2);
    run_for(seconds(40), first);
    receiver.rejects = is_first;
    run_for(seconds(1), first);
    EXPECT_EQ(dropped(), 1U);
}

TEST_F(Delivering, DropsAnAlwaysRejectedEventAndHoldsUpOnlyItsAddress) {
    receiver.rejects = [](const LeaseEvent& event) { return event.write_id == 300; };
    add(id, 1, 600);
    add(id, 601, 601, 300);
    run_for(milliseconds(500), first);
    Numbers others = numbers_from(1, 600);
    std::erase(others, 300U);
    EXPECT_EQ(receiver.got, others);
    EXPECT_LT(receiver.calls, 30U);
    EXPECT_EQ(backlog(id), 2U);
    run_for(seconds(16), first);
    EXPECT_EQ(dropped(), 0U) << "no new event has shown that the receiver works";
    add(id, 602, 602);
    run_for(seconds(1), first);
    others.insert(others.end(), {602, 601});
    EXPECT_EQ(arrived(), others);
    EXPECT_EQ(backlog(id), 0U);
    EXPECT_EQ(dropped(), 1U);
    EXPECT_NE(said(DeliveryNote::Rejected).find("10.0.1.44"), std::string::npos);
}

TEST_F(Delivering, DropsNothingWhileTheReceiverRejectsEverything) {
    for (const std::uint64_t start : {0U, 100U}) {  // without, and then with, an earlier success
        receiver.rejects = [](const LeaseEvent&) { return true; };
        receiver.calls = 0;
        add(id, start + 1, start + 100);
        run_for(seconds(1800), first);
        EXPECT_EQ(backlog(id), 100U);
        EXPECT_LT(receiver.calls, 300U);
        receiver.rejects = [](const LeaseEvent&) { return false; };
        run_for(seconds(45), first);
        EXPECT_EQ(arrived().size(), start + 100);
    }
    EXPECT_EQ(dropped(), 0U);
}

TEST_F(Delivering, DropsNothingWhileTheReceiverAcceptsOnlyRepeats) {
    add(id, 1, 1);
    run_for(seconds(1), first);
    receiver.rejects = [](const LeaseEvent& event) { return event.write_id > 1; };
    add(id, 2, 40);
    run_for(seconds(600), first);
    EXPECT_EQ(backlog(id), 39U);
    EXPECT_EQ(dropped(), 0U);
}

TEST_F(Delivering, TakesNoTestEventAsProofThatTheReceiverWorks) {
    receiver.rejects = [](const LeaseEvent& event) { return event.kind != LeaseEventKind::Test; };
    add(id, 1, 1);
    for (const std::uint64_t number : numbers_from(2, 60)) {
        LeaseEvent test = numbered_event(number);
        test.kind = LeaseEventKind::Test;
        EXPECT_TRUE(events().add(id, test));
        run_for(seconds(1), first);
    }
    EXPECT_EQ(receiver.got, numbers_from(2, 60));
    EXPECT_EQ(dropped(), 0U);
}

TEST_F(Delivering, GetsPastMoreRejectedEventsThanItCanHold) {
    // One client causes 2600 of them, and then every tenth event is rejected.
    receiver.rejects = [](const LeaseEvent& event) {
        return event.lease.address == Ip::v4(0x0a000002) || event.write_id % 10 == 0;
    };
    add(id, 1, 1);
    add(id, 2, 2601, 2);
    add(id, 3001, 3200);
    run_for(seconds(60), first);
    EXPECT_EQ(arrived().size(), 181U);
    add(id, 4001, 4001);
    run_for(seconds(60), first);
    EXPECT_EQ(arrived().size(), 182U);
    EXPECT_GE(dropped(), 2600U);
}

TEST_F(Delivering, KeepsTheOrderOfEachAddressWithAnUnreliableReceiver) {
    Random random(7);
    bool fails = false;
    receiver.while_called = [&] {
        receiver.is_away = random.chance(1, 10);
        fails = random.chance(1, 4);
    };
    receiver.rejects = [&](const LeaseEvent&) { return fails; };
    for (const std::uint64_t number : numbers_from(1, 600)) {
        add(id, number, number, static_cast<std::uint32_t>(1 + number % 7));
        run_for(milliseconds(100), first, second);
    }
    run_for(seconds(120), first, second);
    EXPECT_EQ(arrived().size(), 600U);
    std::map<std::uint64_t, std::uint64_t> latest;
    for (const std::uint64_t number : receiver.got) {
        EXPECT_GE(number, std::exchange(latest[number % 7], number));
    }
}

TEST_F(Delivering, ForgetsEventsThatWereDiscarded) {
    receiver.rejects = [](const LeaseEvent&) { return true; };
    add(id, 1, 3);
    run_for(seconds(5), first);
    events().drop(id, DatabaseTime::never(), 0).value();
    run_for(seconds(1), first);
    receiver.rejects = [](const LeaseEvent&) { return false; };
    add(id, 4, 4, 1);
    run_for(seconds(30), first);
    EXPECT_EQ(receiver.got, Numbers{4});
}

}  // namespace
}  // namespace leasehold::test
