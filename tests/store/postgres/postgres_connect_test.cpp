// Hosts, deadlines and limits towards PostgreSQL, with real servers.

#include "store/postgres/postgres_session.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>

#include "store/mysql/own_sockets.h"
#include "store/postgres/postgres_connect.h"
#include "tests/store/connect_lab.h"
#include "tests/support/private_postgres.h"
#include "tests/support/private_process.h"
#include "tests/support/tcp_proxy.h"

namespace leasehold::test {
namespace {

using std::chrono::milliseconds;

std::string on_loopback(std::uint16_t port) { return "127.0.0.1:" + std::to_string(port); }

/// A role of this file's, at these hosts.
DatabaseConfig over_tcp(const std::string& hosts) {
    static const bool kMade = [] {
        PrivatePostgres::server().run("postgres", "CREATE ROLE walker LOGIN PASSWORD 'w'");
        return true;
    }();
    EXPECT_TRUE(kMade);
    DatabaseConfig config = PrivatePostgres::server().role("walker", "w", "postgres");
    config.host = hosts;
    return config;
}

const std::string kPort = "SELECT inet_server_port()";

TEST(PostgresHosts, TheFirstIsDeadSoTheSecondServes) {
    const std::uint16_t port = PrivatePostgres::server().port();
    EXPECT_EQ(ask(over_tcp(on_loopback(free_port()) + ", " + on_loopback(port)), kPort),
              std::to_string(port));
}

TEST(PostgresHosts, ALongSessionNameIsCutWithoutANotice) {
    DatabaseConfig database = over_tcp(on_loopback(PrivatePostgres::server().port()));
    database.session_name = "\xc3\xb6" + std::string(200, 'x');
    ::testing::internal::CaptureStderr();
    const std::string name = ask(database, "SHOW application_name");
    EXPECT_EQ(::testing::internal::GetCapturedStderr(), "");
    EXPECT_EQ(name, "??" + std::string(61, 'x'));
}

TEST(PostgresHosts, AStandbyIsPassedOver) {
    const PrivatePostgres& standby = PrivatePostgres::standby();
    PrivatePostgres::server().run("postgres", "ALTER ROLE postgres PASSWORD 'p'");
    DatabaseConfig database = PrivatePostgres::server().role("postgres", "p", "postgres");
    database.host = on_loopback(standby.port());
    EXPECT_TRUE(has(why_not(database), "session is read-only")) << why_not(database);
    database.host += "," + on_loopback(PrivatePostgres::server().port());
    EXPECT_EQ(ask(database, "SELECT pg_is_in_recovery()::int"), "0");
}

TEST(PostgresHosts, MayBeIPv6) {
    const std::uint16_t port = PrivatePostgres::server().port();
    EXPECT_EQ(ask(over_tcp("[::1]:" + std::to_string(port)), "SELECT host(inet_server_addr())"),
              "::1");
    EXPECT_EQ(ask(over_tcp("::1"), "SELECT host(inet_server_addr())"), "::1");
}

TEST(PostgresHosts, OneThatSwallowsPacketsLeavesTimeForTheNext) {
    const BlackHole hole;
    expect_time_left_for_second_host(
        over_tcp(on_loopback(hole.port()) + "," + on_loopback(PrivatePostgres::server().port())));
}

/// A server that lacks a setting, or does not take a value for it, serves nevertheless.
TEST(PostgresHosts, NeedNotKnowEverySetting) {
    const std::uint16_t port = PrivatePostgres::server().port();
    const TcpProxy older(port, {{"plan_cache_mode", "plan_cache_mood"},
                                {"tcp_user_timeout", "tcp_user_timeoff"},
                                {"'jit'", "'jot'"}});
    const TcpProxy windows(port, {{"check_interval', '2s'", "check_interval', '-5'"},
                                  {"'35s' ELSE '2s' END", "'35s' ELSE '-5' END"}});
    for (const TcpProxy* server : {&older, &windows}) {
        EXPECT_EQ(ask(over_tcp(on_loopback(server->port())), kPort), std::to_string(port));
    }
    EXPECT_EQ(ask(over_tcp(on_loopback(port)), "SHOW plan_cache_mode"), "force_generic_plan");
    EXPECT_EQ(ask(over_tcp(on_loopback(port)), "SHOW client_connection_check_interval"), "2s");
}

TEST(PostgresDeadline, HoldsWhileConnecting) {
    const BlackHole hole;
    const SilentPort silent;
    for (const std::uint16_t port : {hole.port(), silent.port()}) {
        expect_deadline_ends_connecting(over_tcp(on_loopback(port)));
    }
}

TEST(PostgresDeadline, ConnectTimeoutHoldsWithoutOne) {
    const SilentPort silent;
    DatabaseConfig database = over_tcp(on_loopback(silent.port()));
    database.connect_timeout_s = 1;
    const auto took = time_to_connect(database, std::chrono::hours(1));
    EXPECT_GE(took, milliseconds(900));
    EXPECT_LT(took, kHangLimit);
}

TEST(PostgresDeadline, HoldsWhenNothingIsForwardedAnyMore) {
    TcpProxy proxy(PrivatePostgres::server().port());
    const auto session = open_session(over_tcp(on_loopback(proxy.port())));
    ASSERT_TRUE(session) << session.error().message;
    EXPECT_TRUE((*session)->run_raw("SELECT 1"));
    proxy.stall();
    expect_deadline_ends(**session, "SELECT 1");
}

TEST(PostgresTimeouts, TcpUserTimeoutIsTheSockets) {
    const std::uint16_t port = PrivatePostgres::server().port();
    DatabaseConfig database = over_tcp("127.0.0.1:" + std::to_string(port));
    const auto timeout_of_socket = [&] {
        const auto before = own_sockets_to("127.0.0.1", port);
        const auto session = open_session(database);
        unsigned timeout_ms = 0;
        for (const OwnSocket& socket : own_sockets_to("127.0.0.1", port)) {
            socklen_t length = sizeof timeout_ms;
            if (std::ranges::binary_search(before, socket)) continue;
            getsockopt(socket.descriptor, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms, &length);
        }
        return timeout_ms;
    };
    EXPECT_EQ(timeout_of_socket(), 5000U) << "ours, if it is not given";
    database.tcp_user_timeout_s = 7;
    EXPECT_EQ(timeout_of_socket(), 7000U);
    database.tcp_user_timeout_s = 0;
    EXPECT_EQ(timeout_of_socket(), 0U) << "the system's";
}

TEST(PostgresLimits, TooManyConnectionsSaysWhatToRaise) {
    PrivatePostgres::server().run("postgres",
                                  "CREATE ROLE lonely LOGIN PASSWORD 'l' CONNECTION LIMIT 1");
    const DatabaseConfig database = PrivatePostgres::server().role("lonely", "l", "postgres");
    const auto first = open_session(database);
    ASSERT_TRUE(first) << first.error().message;
    const std::string error = why_not(database);
    EXPECT_TRUE(has(error, "too many connections")) << error;
    EXPECT_TRUE(has(error, "raise the server's max_connections or the user's limit")) << error;
}

/// A server on Windows refuses client_connection_check_interval.
TEST(PostgresSetUp, ARefusedSettingLeavesTheOthersInEffect) {
    std::string accepted;
    const auto run = [&](std::string_view sql) -> SessionResult<Answer> {
        if (sql.find("client_connection_check_interval") != std::string_view::npos) {
            return std::unexpected(SessionError{SessionError::Kind::Refused, "invalid value"});
        }
        accepted += sql;
        Answer zero;
        zero.rows.push_back({Cell(std::int64_t{0})});
        return zero;
    };
    EXPECT_TRUE(set_up_postgres({}, "", run));
    for (const char* name : {"tcp_user_timeout", "jit", "plan_cache_mode", "synchronous_commit"}) {
        EXPECT_TRUE(has(accepted, name)) << name;
    }
}

}  // namespace
}  // namespace leasehold::test
