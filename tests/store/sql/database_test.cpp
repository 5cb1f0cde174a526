#include "store/sql/database.h"

#include <future>

#include "store/dns/dns_store.h"
#include "store/events/event_store.h"
#include "store/repair/failover_repair.h"
#include "tests/store/contract.h"
#include "tests/store/troubled_session.h"

namespace leasehold::test {
namespace {

class SharedSessions : public Contract {
  protected:
    void SetUp() override {
        Contract::SetUp();
        shared_ = std::make_shared<SharedSession>(
            std::make_unique<TroubledSession>(bed_->session(), log_), true);
    }
    Stores stores(std::uint64_t seed = 1) {
        return sql_stores(shared_, Random(seed), patient_options(), quiet_);
    }
    Stores gated_stores() {
        StoreOptions options = patient_options();
        options.repair = std::make_shared<FailoverRepair>("east", Random(1),
                                                          [](RepairNote, const std::string&) {});
        return sql_stores(shared_, Random(1), options, quiet_);
    }
    /// Asks so much later that no earlier answer counts.
    bool is_quiet() { return stores().is_quiet(now_ = now_ + seconds(600)); }

    SessionLog log_;
    std::shared_ptr<SharedSession> shared_;
    std::shared_ptr<QuietCheck> quiet_ = std::make_shared<QuietCheck>();
    MonotonicTime now_;
};

TEST_P(SharedSessions, KeepTheTransactionsOfTheirThreadsApart) {
    const auto work = [&](unsigned thread) {
        const Stores own = stores(thread);
        const DutyClaim duty{"duty " + std::to_string(thread), "east", thread};
        for (unsigned i = thread * 100; i < thread * 100 + 20; ++i) {
            EXPECT_TRUE(own.duties->take_duty(duty, seconds(60)).value().held);
            EXPECT_EQ(own.leases->commit(std::vector{claim(i, address(i))}).value().front().kind,
                      kApplied);
            // This one is rolled back.
            EXPECT_EQ(own.dns->write({duty.duty, "west", 9}, {.requests_done = {1}}), false);
        }
    };
    const std::future<void> others[] = {std::async(std::launch::async, work, 2U),
                                        std::async(std::launch::async, work, 3U)};
    work(1);
    for (const std::future<void>& other : others) other.wait();
    EXPECT_EQ(bed_->rows().size(), 60U);
    EXPECT_EQ(stores().duties->holders().value().frontends.size(), 3U);
    EXPECT_EQ(log_.connects, 0U);
}

TEST_P(SharedSessions, ReconnectAfterALackOfMemoryInATransaction) {
    log_.before_commit = [] { throw std::bad_alloc(); };
    EXPECT_THROW((void)stores().duties->take_duty({"duty", "east", 1}, seconds(60)),
                 std::bad_alloc);
    log_.before_commit = nullptr;
    EXPECT_EQ(log_.statements.back(), "rollback");
    EXPECT_TRUE(stores().duties->holders().value().frontends.empty());
    EXPECT_EQ(log_.connects, 1U);
}

/// SQLite has no failover.
class SharedServerSessions : public SharedSessions {};
INSTANTIATE_TEST_SUITE_P(, SharedServerSessions,
                         ::testing::Values(BedKind::Postgres, BedKind::MariaDb), bed_name);

TEST_P(SharedServerSessions, AskForAdmissionAfterAnotherThreadHasEndedTheirTransaction) {
    const Stores gated = gated_stores();
    ASSERT_TRUE(gated.duties->holders());
    log_.before_statement = [&](std::string_view) {
        if (shared_->in_transaction) throw std::bad_alloc();
    };
    EXPECT_THROW((void)gated.dns->write({"duty", "east", 1}, {.requests_done = {1}}),
                 std::bad_alloc);
    log_.before_statement = nullptr;
    ASSERT_TRUE(stores().duties->holders());
    EXPECT_FALSE(shared_->is_admitted);
    ASSERT_TRUE(gated.duties->holders());
    EXPECT_TRUE(shared_->is_admitted);
}

TEST_P(SharedServerSessions, DoNotBelieveTheQuietOfAConnectionFromBeforeAFailover) {
    const Stores gated = gated_stores();
    ASSERT_TRUE(gated.duties->holders());
    --shared_->admission.epoch;
    EXPECT_FALSE(gated.is_quiet(now_));
    ASSERT_TRUE(gated.duties->holders());
    EXPECT_TRUE(gated.is_quiet(now_));
}

TEST_P(SharedSessions, LetOthersGoFirstBeforeTheyWaitForALockAgain) {
    std::future<bool> other;
    const auto wait_for_other = [&]() -> SessionResult<bool> {
        if (!other.valid())
            other = std::async(std::launch::async,
                               [&] { return stores().duties->holders().has_value(); });
        if (other.wait_for(std::chrono::seconds(1)) == std::future_status::ready)
            return other.get();
        return std::unexpected(
            SessionError{SessionError::Kind::Retry, "locked", SessionError::Cause::Lock});
    };
    EXPECT_EQ(Database(shared_).call(wait_for_other), true);
}

TEST_P(SharedSessions, ServeTheOtherStoresWhileOneLacksItsTable) {
    bed_->sql("DROP TABLE dns_request");
    EXPECT_FALSE(stores().dns->requests(Family::V4, 1));
    EXPECT_FALSE(is_quiet());
    EXPECT_TRUE(stores().events->subscriptions());
}

TEST_P(SharedSessions, AreQuietOnlyWithoutChangesEventsAndRequests) {
    const SubscriberId id{Family::V4, "all"};
    ASSERT_TRUE(stores().events->subscribe({id}));
    EXPECT_TRUE(is_quiet());
    EXPECT_TRUE(stores().is_quiet(now_));
    EXPECT_EQ(log_.count("quiet"), 1U);

    taken(1, address(1));
    bed_->sql("UPDATE lease SET changed_at = changed_at + 60000000");  // for a slow machine
    EXPECT_FALSE(is_quiet());
    bed_->pass(seconds(600));
    EXPECT_TRUE(is_quiet());

    ASSERT_TRUE(stores().events->add(id, {}));
    EXPECT_FALSE(is_quiet());
    bed_->sql("DELETE FROM lease_event");
    EXPECT_TRUE(is_quiet());

    ASSERT_TRUE(stores().dns->request(std::vector<DnsRecord>{{{address(1)}, ""}}));
    EXPECT_FALSE(is_quiet());
}

INSTANTIATE_TEST_SUITE_P(, SharedSessions,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

TEST(SharedSession, ConnectsOnlyForACallAndOnceForAllThatWaitMeanwhile) {
    DatabaseConfig missing;
    missing.name = "/nonexistent/leases.sqlite";
    SessionLog log;
    const auto shared = std::make_shared<SharedSession>(
        std::make_unique<TroubledSession>(*make_session(missing), log), true);
    const Stores stores = sql_stores(shared, Random(1));
    EXPECT_EQ(log.connects, 0U);
    const Error error = stores.leases->list({}, {}).error();
    EXPECT_EQ(error.kind, Error::Kind::Away);
    EXPECT_GT(shared->away_until, shared->connected_at);
    shared->away_until += std::chrono::hours(1);
    EXPECT_EQ(stores.leases->commit(std::vector{claim(1, address(1))}).error(), error);
    EXPECT_EQ(log.connects, 1U);
    shared->away_until = {};
    EXPECT_FALSE(stores.duties->holders());
    EXPECT_EQ(log.connects, 2U);
}

}  // namespace
}  // namespace leasehold::test
