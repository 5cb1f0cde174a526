// Events in the leases' transactions: the statements, commits in doubt, and an outbox that fails.

#include "tests/store/events/event_contract.h"

namespace leasehold::test {
namespace {

TEST_P(SqlEventContract, ABatchThatNobodyWantsRunsTheSameStatementsAsWithoutAnOutbox) {
    const auto statements_for = [&](unsigned n) {
        log_.statements.clear();
        commit(change(release(taken(n, address(n)))));
        taken(wish_of_prefix(n, "2001:db8:" + std::to_string(n) + "::/48"));
        return log_.statements;
    };
    subscribe(kAll4, bit_of(LeaseEventKind::Declined));
    const auto subscribers = std::exchange(options_.subscribers, nullptr);
    watch_session();
    const std::vector<std::string> plain = statements_for(1);
    options_.subscribers = subscribers;
    watch_session();
    std::vector<std::string> with_refresh = plain;
    with_refresh.insert(with_refresh.begin(), "subscribers");
    EXPECT_EQ(statements_for(2), with_refresh);
    EXPECT_EQ(statements_for(3), plain);
    let_lists_age();
    EXPECT_EQ(statements_for(4), with_refresh);
}

TEST_P(SqlEventContract, AnotherFrontendWritesForANewSubscriberOnceItsListIsTooOld) {
    const auto west = bed_->store(frontend_options("west"));
    ASSERT_TRUE(west->commit(std::vector{claim(1, address(1))}));
    subscribe(kAll4);
    const auto started_later = bed_->store(frontend_options("north"));
    ASSERT_TRUE(started_later->commit(std::vector{claim(2, address(2))}));
    let_lists_age();
    ASSERT_TRUE(west->commit(std::vector{claim(3, address(3))}));
    const auto events = take_events();
    ASSERT_EQ(texts_of(events), (EventTexts{"assigned 10.0.0.2 of 2", "assigned 10.0.0.3 of 3"}));
    EXPECT_EQ(events[1].frontend, "west");
}

TEST_P(SqlEventContract, ARepeatedCommitLosesNoEventAndAddsNoneTwice) {
    subscribe(kAll4);
    watch_session();
    listener_->listens4 = true;
    for (const Trouble trouble : {Trouble::BeforeCommit, Trouble::AfterCommit}) {
        const unsigned n = 10 * static_cast<unsigned>(trouble);
        const Lease one = taken(n, address(n)), other = taken(n + 1, address(n + 1));
        take_events();
        listener_->take();
        log_.trouble = trouble;
        log_.times = 2;
        commit({change(release(one)), change(decline(other, 600)), claim(n + 2, address(n + 2))});

        std::vector<LeaseEvent> events = take_events();
        EXPECT_EQ(texts_of(listener_->take()), texts_of(events));
        ASSERT_GE(events.size(), 3U);
        EXPECT_EQ(events[0].kind, LeaseEventKind::Released);
        EXPECT_EQ(events[1].kind, LeaseEventKind::Declined);
        EXPECT_EQ(events[1].lease.expires_at, row_at(address(n + 1))->expires_at);
        EXPECT_EQ(events[2].kind, LeaseEventKind::Assigned);
        // The lease counts from the last repeat, and each repeat that has moved its end says so.
        EXPECT_LE(events.size(), trouble == Trouble::BeforeCommit ? 3U : 5U);
        for (std::size_t i = 3; i < events.size(); ++i) {
            EXPECT_EQ(events[i].kind, LeaseEventKind::Renewed);
            EXPECT_NE(events[i].write_id, events[i - 1].write_id);
        }
        EXPECT_EQ(events.back().lease.expires_at, row_at(address(n + 2))->expires_at);
    }
}

TEST_P(SqlEventContract, ARepeatedReclaimReportsEachLeaseOnce) {
    taken(1, address(1));
    subscribe(kAll4);
    watch_session();
    listener_->listens4 = true;
    bed_->pass(seconds(2LL * kLifetime));
    log_.before_commit = [&] {
        log_.trouble = Trouble::AfterCommit;
        log_.times = 1;
    };
    reclaim(999'999);
    EXPECT_EQ(log_.connects, 1U);
    EXPECT_EQ(take_texts(), EventTexts{"expired 10.0.0.1 of 1"});
    EXPECT_EQ(texts_of(listener_->take()), EventTexts{"expired 10.0.0.1 of 1"});
}

/// SQLite has one writer at a time.
class ServerEventContract : public SqlEventContract {};
INSTANTIATE_TEST_SUITE_P(, ServerEventContract,
                         ::testing::Values(BedKind::Postgres, BedKind::MariaDb), bed_name);

TEST_P(ServerEventContract, ARowThatAppearsBetweenTheLockAndTheClaimIsRenewed) {
    subscribe(kAll4);
    watch_session();
    const auto west = bed_->store(frontend_options("west"));
    Lease endless = wish(1, address(1));
    endless.valid_lifetime = kInfiniteLifetime;
    bool has_raced = false;
    log_.before_statement = [&](std::string_view name) {
        if (!name.starts_with("claim") || std::exchange(has_raced, true)) return;
        EXPECT_TRUE(west->commit(std::vector{claim(endless)}));
    };
    for (const Outcome& outcome : commit({claim(endless), claim(2, address(2))})) {
        EXPECT_EQ(outcome.kind, kApplied);
    }
    EXPECT_EQ(take_texts(), (EventTexts{"assigned 10.0.0.1 of 1", "renewed 10.0.0.1 of 1",
                                        "assigned 10.0.0.2 of 2"}));
}

TEST_P(SqlEventContract, AnUnusableOutboxStopsNoLeaseAndIsReported) {
    OutboxFaults& faults = options_.subscribers->faults();
    listener_->listens4 = true;
    subscribe(kAll4);
    taken(1, address(1));
    bed_->sql("ALTER TABLE lease_event RENAME TO away");
    for (const Outcome& outcome : commit({claim(2, address(2)), claim(3, address(3))})) {
        EXPECT_EQ(outcome.kind, kApplied);
    }
    bed_->pass(seconds(2LL * kLifetime));
    EXPECT_EQ(reclaim(999'999), 3U);
    EXPECT_EQ(listener_->take().size(), 6U);
    EXPECT_EQ(faults.total(OutboxFault::EventsLost), 5U);
    EXPECT_NE(faults.trouble().full_text().find("has lost 5 lease events"), std::string::npos);

    bed_->sql("ALTER TABLE away RENAME TO lease_event");
    bed_->sql("ALTER TABLE subscriber RENAME TO away");
    *host_us_ += OutboxFaults::kRemembered.us;
    EXPECT_EQ(faults.trouble().full_text(), "");
    taken(4, address(4));
    EXPECT_NE(faults.trouble().full_text().find("cannot read the table subscriber"),
              std::string::npos);
    bed_->sql("ALTER TABLE away RENAME TO subscriber");
    EXPECT_EQ(take_texts(), (EventTexts{"assigned 10.0.0.1 of 1", "assigned 10.0.0.4 of 4"}));
}

}  // namespace
}  // namespace leasehold::test
