#include "server/startup.h"

#include <gtest/gtest.h>

#include <csignal>

#include <future>

#include "domain/settings/process_settings.h"
#include "server/database/database_wait.h"
#include "tests/server/log_file.h"

namespace leasehold {
namespace {

using Kind = DatabaseState::Kind;

const DatabaseState kReady;
const DatabaseState kAway{Kind::Unreachable, "connection refused"};

/// Waits for a database that is in these states, one after the other.
StopAsked by(const Signals& signals) {
    return [&](Duration patience) {
        const auto signal = signals.wait(patience);
        return signal && asks_to_stop(*signal);
    };
}

struct Wait {
    explicit Wait(std::initializer_list<DatabaseState> all) : states(all) {}

    std::vector<DatabaseState> states;
    DatabaseConfig database;
    bool stopped = false;
    std::size_t looks = 0;
    LogFile file;
    Signals signals = std::move(Signals::open().value());

    bool run() {
        database.reconnect_wait_ms = 1;
        const auto look = [&] { return states[std::min(looks++, states.size() - 1)]; };
        const WaitEnd end = wait_for_database(look, database, by(signals), file.log());
        stopped = end == WaitEnd::Stopped;
        return end == WaitEnd::Ready;
    }
    bool said(std::string_view words) const { return file.text().find(words) != std::string::npos; }
};

/// Waits for the addresses of an interface that has one at the third look.
struct WaitForAddresses {
    Config config;
    ProcessSettings process;
    bool stopped = false, settles = false;
    std::size_t looks = 0;
    LogFile file;
    Signals signals = std::move(Signals::open().value());

    /// Without addresses too if it was asked to stop.
    Result<std::vector<Ip>> run() {
        config.interfaces.socket_retry_wait_ms = 1;
        const auto look = [&]() -> Result<std::vector<Interface>> {
            Interface eth0;
            eth0.name = "eth0";
            eth0.settles = settles;
            if (++looks == 3) eth0.addresses = {Ip::v4(0xc0000201)};
            return std::vector{eth0};
        };
        const StopAsked stop_asked = [&](Duration patience) {
            const auto signal = signals.wait(patience);
            return stopped = signal && asks_to_stop(*signal);
        };
        const Configs configs{std::make_shared<const Config>(config), nullptr,
                              std::make_shared<const ProcessSettings>(process)};
        return wait_for_addresses(look, configs, stop_asked, file.log())
            .transform([](const auto& found) { return found.value_or(std::vector<Ip>{}); });
    }
};

// As when the host has just started: Kea's service-sockets-max-retries.
TEST(WaitForAddresses, LooksAgainAsOftenAsItMay) {
    WaitForAddresses wait;
    wait.config.interfaces.socket_retries_max = 5;
    EXPECT_EQ(wait.run(), std::vector{Ip::v4(0xc0000201)});
    EXPECT_EQ(wait.looks, 3U);
    EXPECT_NE(wait.file.text().find("no interface to serve has an IPv4 address; next try in 1 ms"),
              std::string::npos);
}

TEST(WaitForAddresses, LooksAgainForOneThatIsBeingChecked) {
    WaitForAddresses wait;
    wait.settles = true;
    EXPECT_EQ(wait.run(), std::vector{Ip::v4(0xc0000201)});
    EXPECT_EQ(wait.file.text(), "");
}

TEST(WaitForAddresses, EndsWithTheLastRetry) {
    WaitForAddresses wait;
    wait.config.interfaces.socket_retries_max = 1;
    EXPECT_EQ(wait.run(), std::vector<Ip>{});
    EXPECT_EQ(wait.looks, 2U);
}

TEST(WaitForAddresses, NeedsNoneToGossipByIfOneIsNamed) {
    WaitForAddresses wait;
    wait.config.interfaces.socket_retries_max = 5;
    wait.process.cluster.address = Ip::v4(0xc0000209);
    EXPECT_EQ(wait.run(), std::vector<Ip>{});
    EXPECT_EQ(wait.looks, 1U);
}

TEST(WaitForAddresses, LeavesWhenASignalSaysSo) {
    WaitForAddresses wait;
    wait.config.interfaces.socket_retries_max = 5;
    raise(SIGTERM);
    EXPECT_TRUE(wait.run());
    EXPECT_TRUE(wait.stopped);
    EXPECT_EQ(wait.looks, 1U);
}

TEST(WaitForDatabase, TakesOneThatIsReady) {
    Wait wait{kReady};
    EXPECT_TRUE(wait.run());
    EXPECT_EQ(wait.file.text(), "");
}

// A database may start later than its frontends.
TEST(WaitForDatabase, KeepsTryingAndSaysSo) {
    Wait wait{kAway, kAway, kReady};
    EXPECT_TRUE(wait.run());
    EXPECT_EQ(wait.looks, 3U);
    EXPECT_TRUE(wait.said("DHCP4_DB_NOT_READY connection refused; not serving"));
}

TEST(WaitForDatabase, TriesOnceIfRetryOnStartupIsFalse) {
    Wait wait{kAway, kReady};
    wait.database.retry_on_startup = false;
    EXPECT_FALSE(wait.run());
    EXPECT_FALSE(wait.stopped);
    EXPECT_TRUE(wait.said("DHCP4_INIT_FAIL connection refused"));
}

TEST(WaitForDatabase, TriesAsOftenAsTheConfigurationSays) {
    Wait wait{kAway};
    wait.database.max_reconnect_tries = 2;
    EXPECT_FALSE(wait.run());
    EXPECT_EQ(wait.looks, 3U);  // the first one is no retry
    Wait never{kAway};
    never.database.max_reconnect_tries = 0;
    EXPECT_FALSE(never.run());
    EXPECT_EQ(never.looks, 1U);
}

TEST(WaitForDatabase, NeverGivesUpIfItMayNotExit) {
    Wait wait{kAway, kAway, kAway, kAway, kReady};
    wait.database.max_reconnect_tries = 1;
    wait.database.on_fail = OnFail::ServeRetryContinue;
    EXPECT_TRUE(wait.run());
    EXPECT_EQ(wait.looks, 5U);
}

TEST(WaitForDatabase, GivesUpAtOnceOnASchemaThatIsUnfit) {
    Wait wait{DatabaseState{Kind::Unfit, "the schema is too new; upgrade this"}, kReady};
    EXPECT_FALSE(wait.run());
    EXPECT_TRUE(wait.said("DHCP4_INIT_FAIL the schema is too new"));
}

TEST(WaitForDatabase, LeavesWhenASignalSaysSo) {
    Wait wait{kAway};
    raise(SIGTERM);
    EXPECT_FALSE(wait.run());
    EXPECT_TRUE(wait.stopped);
}

TEST(WaitForDatabase, HearsASignalWhileTheDatabaseDoesNotAnswer) {
    const auto signals = Signals::open();
    const Log log = silent_log();
    const auto look = [] {
        kill(getpid(), SIGTERM);
        std::promise<DatabaseState> never;
        return never.get_future().get();
    };
    EXPECT_EQ(wait_for_database(look, {}, by(*signals), log), WaitEnd::StoppedUnanswered);
}

TEST(LoadAndReport, SaysWhatAnEmptyFileLacks) {
    const LogFile file;
    const LoadedConfig loaded = load_and_report({file.path()});
    ASSERT_EQ(loaded.errors.size(), 1U);
    EXPECT_EQ(loaded.errors[0].message,
              "the file is empty: expected a map with the keyword 'Dhcp4'");
}

TEST(NodeName, ComesFromTheCommandLineTheFileOrTheHost) {
    ProcessSettings config;
    EXPECT_FALSE(name_of_node("", config).empty());
    config.server_name = "node-a";
    EXPECT_EQ(name_of_node("", config), "node-a");
    EXPECT_EQ(name_of_node("node-b", config), "node-b");
}

}  // namespace
}  // namespace leasehold
