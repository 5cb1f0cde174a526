// What a FrontendRegistry over SQL must do besides: rows that others wrote, and databases that
// fail.

#include <thread>

#include "base/check.h"
#include "store/open/session_factory.h"
#include "store/registry/registry_statements.h"
#include "store/registry/sql_frontend_registry.h"
#include "tests/store/contract.h"
#include "tests/store/registry/registry_bed.h"
#include "tests/store/troubled_session.h"
#include "tests/support/private_mariadb.h"
#include "tests/support/private_postgres.h"
#include "tests/support/scratch_folder.h"
#include "tests/support/waiting.h"

namespace leasehold::test {
namespace {

FrontendRow frontend(const std::string& name, std::uint64_t instance = 1) {
    FrontendRow row;
    row.name = name;
    row.instance = instance;
    row.server_identifiers = {Ip::v4(0xc0000201)};
    row.gossip_address = Ip::v4(0xc0000201);
    row.gossip_port = 7946;
    row.state = FrontendState::Serving;
    return row;
}

class SqlRegistry : public ::testing::TestWithParam<BedKind> {
  protected:
    /// A registry over a session that is watched.
    std::unique_ptr<FrontendRegistry> troubled() {
        return std::make_unique<SqlFrontendRegistry>(
            std::make_unique<TroubledSession>(bed_.sql().session(), log_));
    }
    /// A row that somebody else wrote, seen just now.
    void insert(const std::string& name, const std::string& identifiers, const std::string& address,
                int port, int state) {
        bed_.sql().sql("INSERT INTO frontend VALUES ('" + name + "', 1, '" + identifiers + "', '" +
                       address + "', " + std::to_string(port) + ", '9', " + std::to_string(state) +
                       ", 1, " + std::to_string(registry_->read().value().now.us) + ")");
    }
    std::vector<FrontendRow> rows() { return registry_->read().value().rows; }

    RegistryBed bed_{GetParam()};
    std::unique_ptr<FrontendRegistry> registry_ = bed_.registry();
    SessionLog log_;
};

TEST_P(SqlRegistry, ReadsWhatItCanOfARowOfAnotherRelease) {
    insert("odd", "192.0.2.1, 2001:db8::1,,host.example,1.2.3,192.0.2.256,192.0.2.2", "192.0.2.9",
           7946, 99);
    const FrontendRow row = rows().at(0);
    const std::vector<Ip> expected = {Ip::v4(0xc0000201), Ip::from_text("2001:db8::1").value(),
                                      Ip::v4(0xc0000202)};
    EXPECT_EQ(row.server_identifiers, expected);
    EXPECT_EQ(row.state, FrontendState::NotServing);
    EXPECT_EQ(row.gossip_port, 7946);
}

TEST_P(SqlRegistry, AGossipAddressThatIsNoneIsNotToBeReached) {
    insert("a", "", "somewhere", 7946, 1);
    insert("b", "", "", 7946, 1);
    insert("c", "", "192.0.2.1", 0, 0);
    for (const FrontendRow& row : rows()) EXPECT_EQ(row.gossip_port, 0) << row.name;
    EXPECT_EQ(rows().size(), 3U);
}

TEST_P(SqlRegistry, TheDatabaseRefusesARowThatNobodyCouldRead) {
    ASSERT_TRUE(registry_->beat(frontend("a")));
    const auto session = bed_.sql().session();
    for (const char* change : {"name = ''", "gossip_port = 65536", "gossip_port = -1",
                               "state = 256", "name = NULL", "instance = NULL"}) {
        EXPECT_FALSE(session->run_raw(std::string("UPDATE frontend SET ") + change)) << change;
    }
    EXPECT_FALSE(session->run_raw("INSERT INTO frontend SELECT * FROM frontend"));
}

TEST_P(SqlRegistry, VeryManyRowsAreBoundedAndTheLastSeenAreRead) {
    const std::string now = std::to_string(registry_->read().value().now.us);
    const std::string numbers =
        GetParam() == BedKind::Postgres
            ? "SELECT i FROM generate_series(1, 6000) i"
            : "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 6000) "
              "SELECT i FROM n";
    const std::string name = GetParam() == BedKind::MariaDb ? "CONCAT('n', i)" : "'n' || i";
    const std::string age = GetParam() == BedKind::Postgres ? "CAST(i AS bigint)" : "i";
    if (GetParam() == BedKind::MariaDb) PrivateMariaDb::server().allow_recursion(100000);
    bed_.sql().sql("INSERT INTO frontend SELECT " + name + ", 1, '', '', 0, '', 1, 1, " + now +
                   " - " + age + " * 1000000 FROM (" + numbers + ") s");
    const auto registered = registry_->beat(frontend("a"));
    ASSERT_TRUE(registered) << registered.error().message;
    EXPECT_EQ(registered->rows.size(), 4096U);
    EXPECT_EQ(registered->rows.front().name, "a");
}

TEST_P(SqlRegistry, ABeatIsOneTransaction) {
    const auto registry = troubled();
    ASSERT_TRUE(registry->beat(frontend("a")));
    EXPECT_EQ(log_.statements, (std::vector<std::string>{
                                   "begin", "schema_wanted", "frontend_lock", "frontend_first",
                                   "frontend_beat", "frontend_forget", "frontend_read", "commit"}));
    log_.statements.clear();
    ASSERT_TRUE(registry->beat(frontend("a")));
    EXPECT_EQ(log_.count("frontend_first"), 0U) << "there is a row to lock";
}

TEST_P(SqlRegistry, ABeatOnASchemaThatIsTooNewWritesNothing) {
    ASSERT_TRUE(registry_->beat(frontend("a")));
    bed_.sql().sql("UPDATE schema_version SET oldest_compatible = 99");
    const auto registered = registry_->beat(frontend("b"));
    ASSERT_TRUE(registered) << registered.error().message;
    EXPECT_EQ(registered->schema_wanted, 99);
    EXPECT_EQ(rows().size(), 1U);
}

TEST_P(SqlRegistry, ABeatWhoseAnswerIsLostStillTellsWhatItReplaced) {
    ASSERT_TRUE(registry_->beat(frontend("a", 1)));
    for (const Trouble trouble : {Trouble::BeforeCommit, Trouble::AfterCommit}) {
        const auto registry = troubled();
        log_.trouble = trouble;
        log_.times = 1;
        const std::uint64_t next = trouble == Trouble::BeforeCommit ? 2 : 3;
        const auto registered = registry->beat(frontend("a", next));
        ASSERT_TRUE(registered) << registered.error().message;
        ASSERT_TRUE(registered->replaced);
        EXPECT_EQ(registered->replaced->instance, next - 1);
        EXPECT_EQ(registered->rows.at(0).instance, next);
        EXPECT_FALSE(registry->beat(frontend("a", next))->replaced);
    }
}

TEST_P(SqlRegistry, WithoutItsTableItSaysWhatToRunAndWorksOnceItIsThere) {
    bed_.sql().sql("DROP VIEW frontend_status");
    bed_.sql().sql("ALTER TABLE frontend RENAME TO hidden");
    for (const auto& error :
         {registry_->beat(frontend("a")).error().message, registry_->read().error().message,
          registry_->leave(frontend("a")).error().message}) {
        EXPECT_NE(error.find("frontend"), std::string::npos) << error;
        EXPECT_NE(error.find("db-upgrade"), std::string::npos) << error;
    }
    bed_.sql().sql("ALTER TABLE hidden RENAME TO frontend");
    EXPECT_TRUE(registry_->beat(frontend("a")));
}

TEST_P(SqlRegistry, WithoutAKeyItSaysWhatMakesOne) {
    bed_.sql().sql("DELETE FROM gossip_key");
    const auto none = registry_->gossip_keys();
    ASSERT_FALSE(none);
    EXPECT_NE(none.error().message.find("db-upgrade"), std::string::npos);
}

TEST_P(SqlRegistry, KeysComeNewestFirst) {
    const std::string secret = GetParam() == BedKind::Postgres
                                   ? "'\\x00112233445566778899aabbccddeeff'"
                                   : "x'00112233445566778899aabbccddeeff'";
    bed_.sql().sql("INSERT INTO gossip_key VALUES (9, " + secret + ", 1)");
    const auto keys = registry_->gossip_keys();
    ASSERT_TRUE(keys);
    ASSERT_EQ(keys->size(), 2U);
    EXPECT_EQ(keys->front().size(), 16U);
}

// New clients must not take the cluster for the server that a DUID comes from.
TEST_P(SqlRegistry, DuidsThatAreAddedAreNotToldToNewClients) {
    const Bytes own = registry_->server_duids()->front();
    const auto add = [&](const Bytes& duid) {
        const std::vector<Argument> arguments = {Argument::scalar(ByteView(duid))};
        const auto added = bed_.sql().session()->run(statements::kAddServerDuid, arguments);
        EXPECT_TRUE(added) << added.error().message;
        return added ? added->affected : 99;
    };
    const Bytes first = {0, 3, 0, 1, 9}, second(130, 0xff);
    EXPECT_EQ(add(first), 1U);
    EXPECT_EQ(add(second), 1U);
    EXPECT_EQ(add(first), 0U) << "it is there";
    EXPECT_EQ(registry_->server_duids(), (std::vector{own, first, second}));
    bed_.sql().sql("DELETE FROM server_duid");
    const auto none = registry_->server_duids();
    ASSERT_FALSE(none);
    EXPECT_NE(none.error().message.find("db-upgrade"), std::string::npos);
    EXPECT_EQ(add(second), 1U);
    EXPECT_EQ(registry_->server_duids(), (std::vector<Bytes>{second}));
}

TEST_P(SqlRegistry, FrontendsThatBeatAtOnceDoNotDisturbEachOther) {
    std::vector<std::thread> threads;
    threads.reserve(4);
    for (int n = 0; n < 4; ++n) {
        threads.emplace_back([this, n, registry = bed_.registry()] {
            for (int beats = 0; beats < 20; ++beats) {
                const auto done = registry->beat(frontend("f" + std::to_string(n)));
                EXPECT_TRUE(done) << done.error().message;
            }
        });
    }
    for (std::thread& thread : threads) thread.join();
    EXPECT_EQ(rows().size(), 4U);
}

TEST_P(SqlRegistry, OfTwoThatBeginUnderOneNameTheSecondSeesTheFirst) {
    const auto other = bed_.registry();
    for (int n = 0; n < 30; ++n) {
        FrontendRow one = frontend("twin" + std::to_string(n));
        one.instance = 1;
        FrontendRow two = one;
        two.instance = 2;
        Result<Registered> second = fail("not asked");
        std::thread thread([&] { second = other->beat(two); });
        const auto first = registry_->beat(one);
        thread.join();
        ASSERT_TRUE(first && second);
        EXPECT_NE(first->replaced.has_value(), second->replaced.has_value()) << n;
    }
}

TEST_P(SqlRegistry, TheViewShowsFrontendsInReadableColumns) {
    FrontendRow row = frontend("edge-1");
    row.gossip_address = Ip::from_text("2001:db8::9").value();
    row.version = "0.2.0";
    ASSERT_TRUE(registry_->beat(row));
    const Answer answer = bed_.sql().sql(
        "SELECT name, server_identifiers, gossip_endpoint, version, state_name FROM "
        "frontend_status WHERE started <= last_seen");
    ASSERT_EQ(answer.rows.size(), 1U);
    const Row expected = {std::string("edge-1"), std::string("192.0.2.1"),
                          std::string("[2001:db8::9]:7946"), std::string("0.2.0"),
                          std::string("serving")};
    EXPECT_EQ(answer.rows[0], expected);
}

INSTANTIATE_TEST_SUITE_P(, SqlRegistry,
                         ::testing::Values(BedKind::Sqlite, BedKind::Postgres, BedKind::MariaDb),
                         bed_name);

TEST(SqlRegistryWithoutADatabase, FailsAndSaysToWhatItDidNotConnect) {
    DatabaseConfig nobody = PrivatePostgres::server().superuser("postgres");
    nobody.port = 1;
    const auto registry = make_registry(nobody).value();
    const auto failed = registry->beat(frontend("a"));
    ASSERT_FALSE(failed);
    EXPECT_NE(failed.error().message.find("PostgreSQL database"), std::string::npos);
    EXPECT_FALSE(registry->leave(frontend("a")));
    EXPECT_FALSE(registry->gossip_keys());
}

TEST(SqlRegistryWithoutADatabase, ConnectsAgainAfterItsSessionWasEnded) {
    RegistryBed bed(BedKind::Postgres);
    const auto registry = bed.registry();
    ASSERT_TRUE(registry->beat(frontend("a")));
    bed.sql().sql(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND "
        "application_name = 'leasehold'");
    const auto again = registry->beat(frontend("a"));
    EXPECT_TRUE(again) << again.error().message;
}

// What a crash may lose is the server's setting, and may change while sessions are open.
TEST(RegistryOfAServer, TellsOfSettingsThatLoseCommitsInMariaDb) {
    RegistryBed bed(BedKind::MariaDb);
    const auto registry = bed.registry();
    const PrivateMariaDb& server = PrivateMariaDb::server();
    EXPECT_EQ(registry->beat(frontend("a")).value().loses_commits, "");
    server.run("", "SET GLOBAL innodb_flush_log_at_trx_commit = 2");
    const auto told = registry->beat(frontend("a"));
    server.run("", "SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    EXPECT_EQ(told.value().loses_commits, "innodb_flush_log_at_trx_commit = 2");
    EXPECT_EQ(registry->beat(frontend("a")).value().loses_commits, "");
}

TEST(RegistryOfAServer, TellsOfSettingsThatLoseCommitsInPostgres) {
    RegistryBed bed(BedKind::Postgres);
    const auto registry = bed.registry();
    const auto told_after = [&](const std::string& statement, const std::string& expected) {
        bed.sql().sql(statement);
        bed.sql().sql("SELECT pg_reload_conf()");
        // The server's processes take the new setting over at different times.
        std::string told;
        eventually([&] {
            return (told = registry->beat(frontend("a")).value().loses_commits) == expected;
        });
        return told;
    };
    EXPECT_EQ(registry->beat(frontend("a")).value().loses_commits, "");
    EXPECT_EQ(told_after("ALTER SYSTEM SET full_page_writes = off", "full_page_writes = off"),
              "full_page_writes = off");
    EXPECT_EQ(told_after("ALTER SYSTEM RESET full_page_writes", ""), "");
}

// A lock that nobody gives back: the deadline ends the call, and the next one works.
TEST(SqlRegistryWithoutADatabase, ATableHeldByOthersCostsNoMoreThanTheDeadline) {
    RegistryBed bed(BedKind::Postgres);
    SqlFrontendRegistry registry(bed.sql().session(), milliseconds(500));
    const auto other = bed.sql().session();
    ASSERT_TRUE(other->begin());
    ASSERT_TRUE(other->run_raw("LOCK TABLE frontend"));
    const auto start = std::chrono::steady_clock::now();
    EXPECT_FALSE(registry.beat(frontend("a")));
    EXPECT_LT(std::chrono::steady_clock::now() - start, kHangLimit);
    EXPECT_TRUE(other->commit()) << "the call ended while the lock was held";
    EXPECT_TRUE(eventually([&] { return registry.beat(frontend("a")).has_value(); }));
}

TEST(MakeRegistry, OverAMissingFileFailsAndMakesNone) {
    const ScratchFolder folder;
    DatabaseConfig config;
    config.name = folder.path() + "/none.db";
    const auto registry = make_registry(config).value();
    EXPECT_FALSE(registry->read());
    EXPECT_FALSE(open_session(config));
}

TEST(MakeRegistry, InMemoryIsForOneFrontendWithAKeyOfItsOwn) {
    DatabaseConfig config;
    config.type = DatabaseType::Memory;
    const auto registry = make_registry(config).value();
    EXPECT_EQ(registry->beat(frontend("a"))->rows.size(), 1U);
    EXPECT_NE(registry->gossip_keys(), make_registry(config).value()->gossip_keys());
}

}  // namespace
}  // namespace leasehold::test
