// A large backlog, deleted rows and damaged events must not slow down or block a reader.

#include "store/events/audience.h"
#include "store/events/event_body.h"
#include "store/events/event_statements.h"
#include "tests/store/events/event_contract.h"
#include "tests/store/plans/statement_cost.h"

namespace leasehold::test {
namespace {

constexpr std::uint64_t kPiledUp = 32'768;

/// Gives the only subscriber kPiledUp events.
void pile_up_events(Bed& bed, EventStore& outbox) {
    ASSERT_TRUE(outbox.add(kAll4, {LeaseEventKind::Test, {}, 1, "east", wish(1, address(1))}));
    const auto session = bed.session();
    for (std::uint64_t events = 1; events < kPiledUp; events *= 2) {
        ASSERT_TRUE(
            session->run_raw("INSERT INTO lease_event (subscriber_key, made_at, body) "
                             "SELECT subscriber_key, made_at, body FROM lease_event"));
    }
}

std::vector<Argument> first_events(const SubscriberId& id, std::int64_t limit) {
    return {Argument::scalar(subscriber_key(id)), Argument::scalar(0), Argument::scalar(limit)};
}

TEST_P(SqlEventContract, AnUndecodableEventIsDroppedAndBlocksNoOthers) {
    subscribe(kAll4);
    commit({claim(1, address(1)), claim(2, address(2)), claim(3, address(3))});
    bed_->sql("UPDATE lease_event SET body = substr(body, 1, 20)");
    taken(4, address(4));
    const auto events = outbox().read(kAll4, 2, 0).value();
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].event.lease.address, address(4));
    EXPECT_EQ(outbox().subscriptions()->front().dropped, 3U);
    EXPECT_EQ(options_.subscribers->faults().total(OutboxFault::EventUnreadable), 3U);
}

TEST_P(SqlEventContract, NoCallReadsALargeBacklogAgain) {
    subscribe(kAll4);
    subscribe(kAll6);
    pile_up_events(*bed_, outbox());
    ASSERT_TRUE(outbox().add(kAll6, {}));
    watch_session();
    EXPECT_EQ(outbox().backlog(kAll4)->events, kPiledUp);
    log_.statements.clear();
    EXPECT_EQ(outbox().drop(kAll4, {}, kPiledUp - 3000), kDropMax);
    EXPECT_EQ(outbox().drop(kAll4, {}, kPiledUp - 3000), 3000 - kDropMax);
    EXPECT_EQ(outbox().backlog(kAll4)->events, kPiledUp - 3000);
    EXPECT_LE(log_.count("events_count"), 12U);

    const std::int64_t pages_max = 100;  // rows on MariaDB
    const Argument key = Argument::scalar(subscriber_key(kAll4));
    std::vector<std::pair<const Statement*, std::vector<Argument>>> calls = {
        {&statements::kEventsRead, first_events(kAll6, 20)},
        {&statements::kEventsRead, first_events(kAll4, 20)},
        {&statements::kEventsOldest, first_events(kAll4, 1)},
        {&statements::kEventsOldest, first_events(kAll6, 1)},
        {&statements::kEventsErase, {key, Argument::list({9000, 9001})}}};
    if (GetParam() == BedKind::Postgres) {
        calls.emplace_back(&statements::kEventsFloor, first_events(kAll4, 1));
    }
    for (const char* statistics : {"without statistics", "with statistics"}) {
        for (const auto& [statement, arguments] : calls) {
            EXPECT_LE(statement_cost(*bed_, GetParam(), *statement, arguments), pages_max)
                << statement->name << " " << statistics;
        }
        bed_->sql(GetParam() == BedKind::MariaDb ? "ANALYZE TABLE lease_event"
                                                 : "ANALYZE lease_event");
    }
    // The measure would notice a scan.
    EXPECT_GT(
        statement_cost(*bed_, GetParam(), statements::kEventsRead, first_events(kAll4, 99'999)),
        3 * pages_max);
}

class PostgresOutbox : public EventContract {
  protected:
    void SetUp() override {
        EventContract::SetUp();
        subscribe(kAll4);
    }
    void drop_all_but(std::uint64_t keep) {
        for (unsigned calls = 0; outbox().drop(kAll4, {}, keep).value() > 0; ++calls) {
            ASSERT_LT(calls, 100U);
        }
    }
    std::int64_t cost_of_reading() {
        return statement_cost(*bed_, GetParam(), statements::kEventsRead, first_events(kAll4, 5));
    }
};

TEST_P(PostgresOutbox, SkipsDeletedEventsThatABackupStillSees) {
    pile_up_events(*bed_, outbox());
    const auto backup = bed_->session();
    ASSERT_TRUE(backup->run_raw(
        "SET idle_in_transaction_session_timeout TO 0; "
        "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1 FROM lease_event LIMIT 1"));
    drop_all_but(10);
    const std::int64_t with_floor = cost_of_reading();
    bed_->sql("UPDATE subscriber SET floor_id = 0");
    EXPECT_LT(4 * with_floor, cost_of_reading());
}

TEST_P(PostgresOutbox, FindsAnEventThatIsCommittedLongAfterLaterOnes) {
    const auto slow = bed_->session();
    ASSERT_TRUE(slow->run_raw("SET idle_in_transaction_session_timeout TO 0"));
    ASSERT_TRUE(slow->begin());
    const Bytes body =
        encode_event_body({LeaseEventKind::Test, {}, 1, "", wish(7, address(7))}, false).bytes;
    ASSERT_TRUE(slow->run(
        statements::kEventAdd,
        std::vector{Argument::scalar(subscriber_key(kAll4)), Argument::scalar(ByteView(body))}));
    pile_up_events(*bed_, outbox());
    drop_all_but(0);
    ASSERT_TRUE(slow->commit());
    EXPECT_EQ(take_texts(), EventTexts{"test 10.0.0.7 of 7"});
}

INSTANTIATE_TEST_SUITE_P(, PostgresOutbox, ::testing::Values(BedKind::Postgres), bed_name);

}  // namespace
}  // namespace leasehold::test
