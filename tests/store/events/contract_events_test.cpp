// The events that each change of a lease makes, in every store.

#include "tests/store/events/event_contract.h"

namespace leasehold::test {
namespace {

constexpr Duration kPastTheEnd = seconds(kLifetime + 60);

Writes with_cause(Writes writes, EventCause cause) {
    writes.cause = std::make_shared<const EventCause>(std::move(cause));
    return writes;
}

TEST_P(EventContract, ALeaseIsAssignedRenewedAndReleased) {
    subscribe(kAll4);
    Lease wanted = wish(1, address(1));
    wanted.hostname = "printer";
    const Lease first = taken(wanted), second = taken(wanted);
    ASSERT_EQ(kind_of(change(let_go(second))), kApplied);

    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"assigned 10.0.0.1 of 1", "renewed 10.0.0.1 of 1",
                                            "released 10.0.0.1 of 1"}));
    EXPECT_EQ(events[0].lease, first);
    EXPECT_EQ(events[0].write_id, first.write_id);
    EXPECT_EQ(events[0].at, begun_at(first));
    EXPECT_EQ(events[0].frontend, "east");
    EXPECT_EQ(events[1].lease, second);
    EXPECT_EQ(events[2].lease.hostname, "printer");
    EXPECT_EQ(events[2].lease.state, LeaseState::Released);
    EXPECT_EQ(events[2].lease.expires_at, row_at(address(1))->expires_at);
}

TEST_P(EventContract, AnInfiniteLeaseIsAssignedOnceAndThenRenewed) {
    subscribe(kAll4);
    Lease wanted = wish(1, address(1));
    wanted.valid_lifetime = kInfiniteLifetime;
    taken(wanted);
    bed_->pass(seconds(1000));
    const DatabaseTime before = bed_->now();
    taken(wanted);
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"assigned 10.0.0.1 of 1", "renewed 10.0.0.1 of 1"}));
    EXPECT_GE(events[1].at, before);
}

TEST_P(EventContract, AClaimFirstEndsTheExpiredLeaseThatItTakesOver) {
    taken(1, address(1));
    taken(2, address(2));
    ASSERT_EQ(kind_of(change(decline(taken(3, address(3)), 60))), kApplied);
    subscribe(kAll4);
    bed_->pass(kPastTheEnd);
    commit({with_cause(claim(4, address(1)), {.query = {1}}), claim(2, address(2)),
            claim(5, address(3))});
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"expired 10.0.0.1 of 1", "assigned 10.0.0.1 of 4",
                                            "expired 10.0.0.2 of 2", "assigned 10.0.0.2 of 2",
                                            "recovered 10.0.0.3", "assigned 10.0.0.3 of 5"}));
    EXPECT_EQ(events[0].cause, nullptr) << "the packet is another client's";
    EXPECT_EQ(events[0].write_id, events[1].write_id);
    EXPECT_NE(events[1].cause, nullptr);
}

TEST_P(EventContract, ReclaimingExpiresLeasesAndRecoversDeclinedAddressesOnce) {
    taken(1, address(1));
    ASSERT_EQ(kind_of(change(decline(taken(2, address(2)), 60))), kApplied);
    ASSERT_EQ(kind_of(change(release(taken(3, address(3))))), kApplied);
    subscribe(kAll4);
    bed_->pass(kPastTheEnd);
    EXPECT_EQ(reclaim(999'999), 2U);
    EXPECT_EQ(take_texts(), (EventTexts{"expired 10.0.0.1 of 1", "recovered 10.0.0.2"}));
    taken(4, address(1));
    bed_->pass(seconds(100));
    EXPECT_EQ(reclaim(0), 2U) << "deletes the remembered rows";
    EXPECT_EQ(take_texts(), EventTexts{"assigned 10.0.0.1 of 4"});
}

TEST_P(EventContract, ADeclineNamesItsClientButAPingNamesNobody) {
    const Lease own = taken(1, address(1));
    ASSERT_EQ(kind_of(change(release(taken(2, address(2))))), kApplied);
    ASSERT_EQ(kind_of(offer_to(3, address(3), false)), kApplied);
    subscribe(kAll4);
    Writes of_offer = change(decline(*row_at(address(3)), 600));
    of_offer.decliner = decliner_of(client(3));
    Lease nobodys;
    nobodys.address = address(4);
    nobodys.state = LeaseState::Declined;
    nobodys.valid_lifetime = 600;
    commit({change(decline(own, 600)), change(decline(*row_at(address(2)), 600)), of_offer,
            claim(nobodys)});
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"declined 10.0.0.1 of 1", "declined 10.0.0.2",
                                            "declined 10.0.0.3 of 3", "declined 10.0.0.4"}));
    EXPECT_EQ(events[0].lease.state, LeaseState::Declined);
    EXPECT_EQ(events[0].lease.expires_at, row_at(address(1))->expires_at);
}

TEST_P(EventContract, AClientThatMovesReleasesItsOldAddressFirst) {
    const Lease old = taken(1, address(9));
    taken(2, address(2));
    subscribe(kAll4);
    // The first move is half written and rolled back, and the third exchange conflicts.
    commit({move(old, address(2)), claim(3, address(3))});
    commit({move(old, address(1)), claim(4, address(3))});
    EXPECT_EQ(take_texts(), (EventTexts{"assigned 10.0.0.3 of 3", "released 10.0.0.9 of 1",
                                        "assigned 10.0.0.1 of 1"}));
}

TEST_P(EventContract, WrittenOffersMakeNoEventsButTheLeasesThatTheyDisplaceDo) {
    taken(9, address(1));
    subscribe(kAll4);
    bed_->pass(kPastTheEnd);
    for (unsigned n = 1; n <= 6; ++n) ASSERT_EQ(kind_of(offer_to(n, address(n), n % 2)), kApplied);
    EXPECT_EQ(take_texts(), EventTexts{"expired 10.0.0.1 of 9"});
    commit({claim(1, address(1)), claim(2, address(2)), change(let_go(*row_at(address(3))))});
    EXPECT_EQ(take_texts(), (EventTexts{"assigned 10.0.0.1 of 1", "assigned 10.0.0.2 of 2"}));
    bed_->pass(seconds(400));
    taken(7, address(4));
    EXPECT_EQ(reclaim(999'999), 2U);
    EXPECT_EQ(take_texts(), EventTexts{"assigned 10.0.0.4 of 7"});
}

TEST_P(EventContract, ANewPrefixEndsTheExpiredLeasesThatItOverlapsBeforeItBegins) {
    subscribe(kAll6);
    taken(wish_of_prefix(1, "2001:db8:0:100::/56"));
    taken(wish_of_prefix(2, "2001:db8:0:200::1/128"));
    taken(wish_of_prefix(3, "2001:db8:1::/56"));
    EXPECT_EQ(take_events(kAll6).size(), 3U);
    bed_->pass(kPastTheEnd);
    Writes larger = claim(wish_of_prefix(4, "2001:db8::/48"));
    larger.claims.front().offers = true;  // as DHCPv6 does for a new prefix
    ASSERT_EQ(kind_of(larger), kApplied);
    EXPECT_EQ(take_texts(kAll6),
              (EventTexts{"expired 2001:db8:0:100:: of 1", "expired 2001:db8:0:200::1 of 2",
                          "assigned 2001:db8:: of 4"}));
    EXPECT_EQ(reclaim(999'999), 1U);
    taken(wish_of_prefix(4, "2001:db8::/48"));
    EXPECT_EQ(take_texts(kAll6),
              (EventTexts{"expired 2001:db8:1:: of 3", "renewed 2001:db8:: of 4"}));
}

TEST_P(EventContract, ARegistrationIsALeaseThatAnybodyMayTakeOver) {
    subscribe(kAll6);
    Lease registered = wish_of_prefix(1, "2001:db8::1/128");
    registered.state = LeaseState::Registered;
    taken(registered);
    taken(registered);
    taken(wish_of_prefix(2, "2001:db8::1/128"));
    EXPECT_EQ(take_texts(kAll6),
              (EventTexts{"assigned 2001:db8::1 of 1", "renewed 2001:db8::1 of 1",
                          "released 2001:db8::1 of 1", "assigned 2001:db8::1 of 2"}));
}

TEST_P(EventContract, ReplacingALeaseRenewsItOnlyForTheSameClient) {
    const Lease first = taken(1, address(1));
    subscribe(kAll4);
    const EventCause command{.command = "lease4-update", .caller = "ops"};
    commit(with_cause({{let_go(first)}, {{wish(1, address(1))}}}, command));
    commit(with_cause({{let_go(*row_at(address(1)))}, {{wish(2, address(1))}}}, command));
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"renewed 10.0.0.1 of 1", "released 10.0.0.1 of 1",
                                            "assigned 10.0.0.1 of 2"}));
    for (const LeaseEvent& event : events) EXPECT_TRUE(event.cause && *event.cause == command);
}

TEST_P(EventContract, ALeaseThatMovesToAnotherSubnetIsRenewedThere) {
    const Lease row = taken(1, address(1)), other = taken(2, address(2));
    subscribe(kAll4);
    const std::vector<LeaseMove> moves = {
        {row.address, row.write_id, 7, owner_key_in_subnet(row.owner, 7)},
        {other.address, other.write_id + 1, 7, owner_key_in_subnet(other.owner, 7)}};
    EXPECT_EQ(store_->move_leases(moves), 1U);
    const std::optional<Lease> moved = row_at(address(1));
    EXPECT_TRUE(store_->move_leases(moves));
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), EventTexts{"renewed 10.0.0.1 of 1"});
    EXPECT_EQ(events[0].lease, moved);
    EXPECT_NE(events[0].write_id, row.write_id) << "receivers would take it for a copy";
}

TEST_P(EventContract, EachSubscriberGetsItsFamilyItsKindsAndTheReplyIfItAsks) {
    EXPECT_EQ(store_->event_needs(Family::V4), EventNeeds::Nothing);
    const SubscriberId renewals{Family::V4, "renewals"};
    subscribe(kAll4);
    EXPECT_EQ(store_->event_needs(Family::V4), EventNeeds::Query);
    EXPECT_EQ(store_->event_needs(Family::V6), EventNeeds::Nothing);
    subscribe(kAll6);
    ASSERT_TRUE(outbox().subscribe({renewals, bit_of(LeaseEventKind::Renewed), true}));
    EXPECT_EQ(store_->event_needs(Family::V4), EventNeeds::QueryAndReply);
    EventCause cause{{1, 0, 0}, {2}, {address(7), 67, address(8), "eth0", address(9)}, {"ALL"}};
    for (int i = 0; i < 2; ++i) commit(with_cause(claim(1, address(1)), cause));

    const auto renewed = take_events(renewals), all = take_events();
    ASSERT_EQ(texts_of(renewed), EventTexts{"renewed 10.0.0.1 of 1"});
    EXPECT_EQ(*renewed[0].cause, cause);
    ASSERT_EQ(all.size(), 2U);
    cause.reply.clear();
    EXPECT_EQ(*all[1].cause, cause);
    EXPECT_EQ(take_texts(kAll6), EventTexts());
}

TEST_P(EventContract, AFullBatchOfTheLargestEventsIsCommittedAndReported) {
    subscribe(kAll4);
    std::vector<Writes> batch;
    for (unsigned n = 0; n < kBatchMax; ++n) {
        Lease lease = wish(n, address(n));
        if (n < 20) lease.user_context = std::string(65'535, 'x');
        batch.push_back(with_cause(claim(lease), {Bytes(n == 5 ? 65'000 : 1500, 7)}));
    }
    for (const Outcome& outcome : commit(batch)) EXPECT_EQ(outcome.kind, kApplied);
    const auto events = take_events();
    ASSERT_EQ(events.size(), kBatchMax);
    for (unsigned n = 0; n < kBatchMax; ++n) {
        EXPECT_EQ(events[n].lease.address, address(n));
        EXPECT_EQ(events[n].cause->query.size(), n == 5 ? 0U : 1500U);
    }
    EXPECT_EQ(options_.subscribers->faults().total(OutboxFault::CauseShortened), 1U);
}

TEST_P(EventContract, TheListenerHearsCommittedEventsOfItsFamilyWithoutAnySubscriber) {
    listener_->listens4 = true;
    EXPECT_EQ(store_->event_needs(Family::V4), EventNeeds::Query);
    const Lease first = taken(1, address(1));
    commit({claim(2, address(2)), claim(wish_of_prefix(1, "2001:db8::/56"))});
    commit({move(first, address(2)), claim(3, address(3))});
    bed_->pass(kPastTheEnd);
    EXPECT_EQ(bed_->store(options_)->reclaim({}, 100, 999'999), 4U);
    const auto events = listener_->take();
    ASSERT_EQ(texts_of(events), (EventTexts{"assigned 10.0.0.1 of 1", "assigned 10.0.0.2 of 2",
                                            "assigned 10.0.0.3 of 3", "expired 10.0.0.1 of 1",
                                            "expired 10.0.0.2 of 2", "expired 10.0.0.3 of 3"}));
    EXPECT_EQ(events[0].frontend, "east");
    EXPECT_EQ(take_texts(), EventTexts());
}

}  // namespace
}  // namespace leasehold::test
