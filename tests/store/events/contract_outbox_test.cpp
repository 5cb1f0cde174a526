// EventStore, in every store: subscribers, and reading and deleting their events.

#include "tests/store/events/event_contract.h"
#include "tests/support/waiting.h"

namespace leasehold::test {
namespace {

std::vector<std::uint64_t> ids_in(const Result<std::vector<StoredEvent>>& events) {
    std::vector<std::uint64_t> ids;
    ids.reserve(events.value().size());
    for (const StoredEvent& each : *events) ids.push_back(each.id);
    return ids;
}

std::vector<Writes> claims_of_clients(unsigned first, unsigned count) {
    std::vector<Writes> batch;
    batch.reserve(count);
    for (unsigned n = first; n < first + count; ++n) batch.push_back(claim(n, address(n)));
    return batch;
}

TEST_P(EventContract, SubscribingAgainUpdatesTheSubscriberAndKeepsItsCount) {
    const SubscriberId id{Family::V6, "Zürich's \"log\""};
    subscribe(id);
    subscribe(kAll4);
    ASSERT_TRUE(outbox().add(id, {}));
    EXPECT_EQ(outbox().drop(id, {}, 0), 1U);
    const DatabaseTime before = bed_->now();
    ASSERT_TRUE(outbox().subscribe({id, 6, true, seconds(77)}));
    const auto all = outbox().subscriptions().value();
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[1].id, id);
    EXPECT_EQ(all[1].kinds, 6U);
    EXPECT_TRUE(all[1].wants_reply);
    EXPECT_EQ(all[1].kept_for, seconds(77));
    EXPECT_GE(all[1].named_at, before);
    EXPECT_EQ(all[1].dropped, 1U);
    EXPECT_EQ(all[0].kinds, kEveryKind);
    EXPECT_FALSE(outbox().subscribe({{Family::V4, ""}}));
    EXPECT_FALSE(outbox().subscribe({{Family::V4, std::string(256, 'a')}}));
}

TEST_P(EventContract, NoEventsAreWrittenForASubscriberThatHasLeftOrLapsed) {
    const SubscriberId lapsed{Family::V4, "lapsed"};
    subscribe(kAll4);
    taken(1, address(1));
    ASSERT_TRUE(outbox().unsubscribe(kAll4));
    taken(2, address(2));
    ASSERT_TRUE(outbox().subscribe({lapsed, kEveryKind, false, Duration{}}));
    let_lists_age();
    taken(3, address(3));
    EXPECT_EQ(take_texts(), EventTexts{"assigned 10.0.0.1 of 1"});
    EXPECT_EQ(take_texts(lapsed), EventTexts());
    EXPECT_EQ(outbox().subscriptions()->size(), 1U);
}

TEST_P(EventContract, EraseDeletesExactlyTheGivenEventsAndTheirIdsNeverReturn) {
    const SubscriberId other{Family::V4, "other"};
    subscribe(kAll4);
    subscribe(other);
    commit(claims_of_clients(1, 4));
    const auto ids = ids_in(outbox().read(kAll4, 10, 0));
    const auto others = ids_in(outbox().read(other, 10, 0));
    ASSERT_EQ(ids.size(), 4U);
    EXPECT_EQ(ids_in(outbox().read(kAll4, 2, ids[0])), (std::vector{ids[1], ids[2]}));
    ASSERT_TRUE(outbox().erase(kAll4, std::vector{ids[1], others[0]}, false));
    ASSERT_TRUE(outbox().erase(kAll4, std::vector{ids[1], ids[3]}, true));
    EXPECT_EQ(ids_in(outbox().read(kAll4, 10, 0)), (std::vector{ids[0], ids[2]}));
    EXPECT_EQ(outbox().subscriptions()->front().dropped, 1U);
    EXPECT_EQ(take_events(other).size(), 4U);
    EXPECT_EQ(take_events().size(), 2U);
    taken(5, address(5));
    EXPECT_GT(ids_in(outbox().read(kAll4, 10, 0)).at(0), std::max(ids[3], others[3]));
}

TEST_P(EventContract, DropDeletesTheOldestEventsByNumberAndByAge) {
    subscribe(kAll4);
    EXPECT_EQ(outbox().backlog(kAll4)->oldest, std::nullopt);
    EXPECT_EQ(outbox().drop(kAll4, DatabaseTime::never(), 0), 0U);
    commit(claims_of_clients(1, 5));
    const DatabaseTime first = outbox().read(kAll4, 1, 0)->at(0).event.at;
    ASSERT_TRUE(eventually([&] { return bed_->now() > first; }));
    commit(claims_of_clients(6, 2));
    const EventBacklog backlog = outbox().backlog(kAll4).value();
    EXPECT_EQ(backlog.events, 7U);
    EXPECT_EQ(backlog.oldest, first);
    EXPECT_GT(backlog.now, first);

    EXPECT_EQ(outbox().drop(kAll4, first, 7), 0U);
    EXPECT_EQ(outbox().drop(kAll4, first, 5), 2U);
    EXPECT_EQ(outbox().drop(kAll4, first + Duration{1}, 100), 3U);
    EXPECT_EQ(outbox().subscriptions()->front().dropped, 5U);
    EXPECT_EQ(take_texts(), (EventTexts{"assigned 10.0.0.6 of 6", "assigned 10.0.0.7 of 7"}));
}

TEST_P(EventContract, AnAddedEventGetsTheDatabasesTime) {
    const DatabaseTime before = bed_->now();
    ASSERT_TRUE(outbox().add(kAll4, {LeaseEventKind::Test, {}, 7, "west", wish(1, address(1))}));
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), EventTexts{"test 10.0.0.1 of 1"});
    EXPECT_GE(events[0].at, before);
    EXPECT_EQ(events[0].frontend, "west");
}

}  // namespace
}  // namespace leasehold::test
