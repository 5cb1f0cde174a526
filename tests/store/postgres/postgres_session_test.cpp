// What only a server can do to a store: end its sessions, say nothing, or warn about a commit.

#include <poll.h>
#include <sys/socket.h>

#include <atomic>
#include <chrono>
#include <thread>

#include "store/open/session_factory.h"
#include "store/postgres/postgres_connection.h"
#include "store/sql/statement.h"
#include "tests/store/connect_lab.h"
#include "tests/store/contract.h"
#include "tests/store/killed_sessions.h"
#include "tests/support/private_postgres.h"

namespace leasehold::test {
namespace {

class PostgresServer : public ::testing::Test {
  protected:
    void SetUp() override {
        bed_ = make_bed(BedKind::Postgres);
        ASSERT_NE(bed_, nullptr);
    }

    /// Waits until the condition holds. False: it never did.
    bool until(const std::string& question) {
        const auto session = bed_->session();
        return eventually([&] {
            const auto answer = session->run_raw("SELECT (" + question + ")::int");
            return answer && answer->rows.at(0).at(0) == Cell(std::int64_t{1});
        });
    }
    /// Makes every commit wait for a standby that there is not, or no longer.
    void wait_for_standby(bool wait) {
        bed_->sql(std::string("ALTER SYSTEM SET synchronous_standby_names TO '") +
                  (wait ? "nobody" : "") + "'");
        bed_->sql("SELECT pg_reload_conf()");
        EXPECT_TRUE(until(std::string("SELECT current_setting('synchronous_standby_names') ") +
                          (wait ? "<> ''" : "= ''")));
        // Commits follow the setting only once the checkpointer has read it, too.
        if (wait) bed_->sql("CHECKPOINT");
    }

    std::unique_ptr<Bed> bed_;
};

constexpr const char* kWaiting =
    "SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

TEST_F(PostgresServer, KilledSessionsCostNoLeaseAndInventNone) {
    commits_while_sessions_are_killed(*bed_, 150, 30, [](Session& killer) {
        const auto killed = killer.run_raw(
            "SELECT pg_terminate_backend(pid)::int FROM pg_stat_activity WHERE "
            "application_name = 'leasehold' AND pid <> pg_backend_pid() AND query LIKE 'INSERT%'");
        EXPECT_TRUE(killed) << killed.error().message;
        return killed ? static_cast<unsigned>(killed->rows.size()) : 0;
    });
}

TEST_F(PostgresServer, ALostConnectionIsReportedWithTheServersReason) {
    const auto answer = bed_->session()->run_raw("SELECT pg_terminate_backend(pg_backend_pid())");
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().kind, SessionError::Kind::InDoubt);
    EXPECT_NE(answer.error().message.find("administrator command"), std::string::npos)
        << answer.error().message;
}

TEST_F(PostgresServer, ALostPipelineIsReportedWithTheServersReason) {
    static constexpr Statement kEnd = {{"end_session", false},
                                       "SELECT pg_terminate_backend(pg_backend_pid())::int"};
    const auto answer = bed_->session()->run_together(std::vector<BoundStatement>(2, {&kEnd, {}}));
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().kind, SessionError::Kind::InDoubt);
    EXPECT_TRUE(has(answer.error().message, "administrator command")) << answer.error().message;
}

/// A crashing server leaves its sessions so: a warning is unread, and the next write fails.
TEST(PostgresPipeline, AFailedWriteEndsItEvenIfAMessageIsUnread) {
    const PrivatePostgres& server = PrivatePostgres::server();
    const std::string conninfo =
        "user=postgres host=" + server.folder() + " port=" + std::to_string(server.port());
    PostgresConnection connection(OwnedPGconn(PQconnectdb(conninfo.c_str()), PQfinish));
    connection.run("LISTEN unread");
    server.run("postgres", "NOTIFY unread");
    pollfd readable{PQsocket(&connection.raw()), POLLIN, 0};
    ASSERT_EQ(poll(&readable, 1, static_cast<int>(kHangLimit / std::chrono::milliseconds(1))), 1);
    ASSERT_EQ(shutdown(readable.fd, SHUT_WR), 0);
    EXPECT_THROW(connection.prepare("one", "SELECT 1"), pqxx::broken_connection);
}

TEST_F(PostgresServer, AStatementIsNotPreparedTwiceIfItsTypesCouldNotBeRead) {
    static constexpr Statement kOne = {{"one", false}, "SELECT 1"};
    const auto session = bed_->session(), holder = bed_->session();
    ASSERT_TRUE(session->run_raw("SET lock_timeout TO 50"));
    ASSERT_TRUE(holder->begin());
    ASSERT_TRUE(holder->run_raw("LOCK TABLE pg_prepared_statements"));
    EXPECT_FALSE(session->run(kOne, {}));
    holder->rollback();
    const auto answer = session->run(kOne, {});
    EXPECT_TRUE(answer) << answer.error().message;
}

TEST_F(PostgresServer, AnErrorIsClassedByItsCode) {
    using Kind = SessionError::Kind;
    const std::pair<std::string, Kind> codes[] = {
        {"23505", Kind::Retry},    {"40001", Kind::Retry},    {"40P01", Kind::Retry},
        {"55P03", Kind::Retry},    {"57014", Kind::Retry},    {"53200", Kind::Retry},
        {"22003", Kind::Refused},  {"23514", Kind::Refused},  {"P0001", Kind::Refused},
        {"42501", Kind::Unusable}, {"42P01", Kind::Unusable}, {"53100", Kind::Unusable},
        {"25006", Kind::Lost},     {"40003", Kind::InDoubt},  {"08006", Kind::InDoubt},
        {"08P01", Kind::InDoubt},  {"57P01", Kind::InDoubt}};
    for (const auto& [code, kind] : codes) {
        const auto answer = bed_->session()->run_raw(
            "DO $$ BEGIN RAISE 'on purpose' USING ERRCODE = '" + code + "'; END $$");
        ASSERT_FALSE(answer) << code;
        EXPECT_EQ(answer.error().kind, kind) << code << ": " << answer.error().message;
    }
}

TEST_F(PostgresServer, ACommitThatWaitsForAStandbyAnswersOnceItHasIt) {
    const auto store = bed_->store();
    wait_for_standby(true);
    std::vector<Outcome> outcomes;
    std::jthread worker([&] {
        auto done = store->commit(std::vector{claim(1, address(1))});
        ASSERT_TRUE(done) << done.error().message;
        outcomes = std::move(*done);
    });
    EXPECT_TRUE(until(kWaiting));
    wait_for_standby(false);
    worker.join();
    ASSERT_EQ(outcomes.size(), 1U);
    EXPECT_EQ(outcomes.front().kind, kApplied);
}

TEST_F(PostgresServer, AWaitForAStandbyThatIsCancelledIsNoProof) {
    wait_for_standby(true);
    const auto canceller = bed_->session();
    BedStore store;
    const auto is_cancelled = [&](std::chrono::milliseconds deadline) {
        store = bed_->store({.deadline = milliseconds(deadline.count())});
        std::atomic<bool> done = false;
        const std::jthread worker([&] {
            const auto outcomes = store->commit(std::vector{claim(1, address(1))});
            EXPECT_FALSE(outcomes) << "nothing proves that the standby has it";
            done = true;
        });
        bool cancelled = false;
        eventually([&] {
            const auto answer = canceller->run_raw(
                "SELECT pg_cancel_backend(pid)::int FROM pg_stat_activity WHERE "
                "wait_event = 'SyncRep' AND query LIKE 'INSERT%'");
            cancelled = cancelled || (answer && !answer->rows.empty());
            return done.load();
        });
        return cancelled;
    };
    EXPECT_TRUE(with_growing_deadline(std::chrono::milliseconds(900), is_cancelled));
    wait_for_standby(false);
    EXPECT_EQ(bed_->rows().size(), 1U) << "the primary shows the row, and that proves nothing";
    EXPECT_TRUE(eventually([&] {
        const auto again = store->commit(std::vector{claim(1, address(1))});
        return again && again->front().kind == kApplied;
    }));
}

TEST_F(PostgresServer, ThatDoesNotSyncItsCommitsIsToldTo) {
    const std::pair<std::string, std::string> settings[] = {
        {"off", "on"}, {"local", "local"}, {"remote_apply", "remote_apply"}};
    for (const auto& [server, session] : settings) {
        bed_->sql("ALTER ROLE CURRENT_USER SET synchronous_commit TO " + server);
        const Answer answer = bed_->sql("SHOW synchronous_commit");
        bed_->sql("ALTER ROLE CURRENT_USER RESET synchronous_commit");
        EXPECT_EQ(answer.rows.at(0).at(0), Cell(session)) << server;
    }
}

TEST_F(PostgresServer, ThatStopsSyncingItsCommitsWhileSessionsAreOpenDoesNotChangeThem) {
    const auto open = bed_->session();
    const auto commit_of = [](Session& session) {
        const auto answer = session.run_raw("SHOW synchronous_commit");
        EXPECT_TRUE(answer) << answer.error().message;
        return answer ? std::get<std::string>(answer->rows.at(0).at(0)) : "";
    };
    EXPECT_EQ(commit_of(*open), "on");
    bed_->sql("ALTER SYSTEM SET synchronous_commit TO off");
    bed_->sql("SELECT pg_reload_conf()");
    // Sessions read the file anew between two statements; reset_val tells when this one has.
    EXPECT_TRUE(
        until("SELECT reset_val = 'off' FROM pg_settings WHERE name = 'synchronous_commit'"));
    const auto reloaded = open->run_raw(
        "SELECT pg_sleep(0.2); SELECT reset_val FROM pg_settings WHERE name = "
        "'synchronous_commit'");
    ASSERT_TRUE(reloaded) << reloaded.error().message;
    EXPECT_EQ(reloaded->rows.at(0).at(0), Cell(std::string("off")));
    EXPECT_EQ(commit_of(*open), "on");
    EXPECT_EQ(commit_of(*bed_->session()), "on");
    bed_->sql("ALTER SYSTEM RESET synchronous_commit");
    bed_->sql("SELECT pg_reload_conf()");
}

// A server whose transaction numbers run out warns about every write, long before it refuses any;
// so may an operator's trigger.
TEST_F(PostgresServer, AWarningAboutSomethingElseDoesNotPutACommitInDoubt) {
    bed_->sql(
        "CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS "
        "$$ BEGIN RAISE WARNING 'audited'; RETURN new; END $$; "
        "CREATE TRIGGER warn BEFORE INSERT OR UPDATE ON lease FOR EACH ROW EXECUTE FUNCTION "
        "warn()");
    const auto store = bed_->store();
    const auto claimed = store->commit(std::vector{claim(1, address(1)), claim(2, address(2))});
    ASSERT_TRUE(claimed) << claimed.error().message;
    const Lease& row = claimed->front().claimed.front();
    const auto moved = store->commit(std::vector{move(row, address(3)), claim(4, address(4))});
    ASSERT_TRUE(moved) << moved.error().message;
    EXPECT_EQ(moved->front().kind, kApplied);
}

TEST_F(PostgresServer, AStatementEndsAtTheDeadlineByLosingItsConnection) {
    expect_deadline_ends(*bed_->session(), "SELECT pg_sleep(120)");
}

TEST_F(PostgresServer, AStatementWhoseClientHungUpIsEndedByTheServer) {
    const auto session = bed_->session();
    session->set_deadline(std::chrono::steady_clock::now() + std::chrono::milliseconds(200));
    EXPECT_FALSE(session->run_raw("SELECT pg_sleep(3600)"));
    EXPECT_TRUE(
        until("SELECT count(*) = 0 FROM pg_stat_activity WHERE query LIKE '%sleep(36%' AND "
              "pid <> pg_backend_pid()"));
}

// A frontend whose host loses its power between two statements holds no row for hours.
TEST_F(PostgresServer, ATransactionThatIsLeftAloneLetsGoOfItsRows) {
    const auto store = bed_->store();
    ASSERT_TRUE(store->commit(std::vector{claim(1, address(1))}));
    const auto session = bed_->session();
    const auto setting = [&](const std::string& name) {
        return session->run_raw("SELECT current_setting('" + name + "')")->rows.at(0).at(0);
    };
    EXPECT_EQ(setting("idle_in_transaction_session_timeout"), Cell(std::string("10s")));
    ASSERT_TRUE(session->begin());
    ASSERT_TRUE(session->run_raw("SELECT 1 FROM lease FOR UPDATE"));
    ASSERT_TRUE(session->run_raw("SET idle_in_transaction_session_timeout TO '100ms'"));
    EXPECT_TRUE(until("SELECT count(*) = 1 FROM (SELECT 1 FROM lease FOR UPDATE SKIP LOCKED) l"));
    const auto late = session->commit();
    ASSERT_FALSE(late);
    EXPECT_EQ(late.error().kind, SessionError::Kind::InDoubt) << late.error().message;
}

TEST_F(PostgresServer, ASessionWhoseHostIsGoneDoesNotStay) {
    bed_->sql("CREATE ROLE far SUPERUSER LOGIN PASSWORD 'by'");
    const auto session = open_session(PrivatePostgres::server().role("far", "by", "postgres"));
    ASSERT_TRUE(session) << session.error().message;
    const auto set = (*session)->run_raw(
        "SELECT string_agg(setting, ' ' ORDER BY name) FROM pg_settings WHERE name LIKE 'tcp_%'");
    ASSERT_TRUE(set) << set.error().message;
    EXPECT_EQ(set->rows.at(0).at(0), Cell(std::string("3 20 5 35000")));
    bed_->sql("DROP ROLE far");
}

TEST_F(PostgresServer, AWriteThatAReadOnlyServerRefusesIsNotInDoubt) {
    const auto session = bed_->session();
    ASSERT_TRUE(session->run_raw("SET default_transaction_read_only TO on"));
    const auto answer = session->run_raw("DELETE FROM lease");
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().kind, SessionError::Kind::Lost) << answer.error().message;
    EXPECT_FALSE(session->connected()) << "another session may find the primary";
}

TEST_F(PostgresServer, AServerThatIsNotThereIsNamedInTheError) {
    DatabaseConfig config;
    config.type = DatabaseType::Postgres;
    config.host = "/nowhere/at/all";
    config.name = "leases";
    const auto session = open_session(config);
    ASSERT_FALSE(session);
    EXPECT_NE(session.error().message.find("\"leases\" at /nowhere/at/all"), std::string::npos)
        << session.error().message;
}

}  // namespace
}  // namespace leasehold::test
