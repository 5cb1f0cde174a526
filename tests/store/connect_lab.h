#pragma once
// How sessions are opened in the tests of connecting, and what they answer.

#include <gtest/gtest.h>

#include <chrono>

#include "store/open/session_factory.h"
#include "tests/support/waiting.h"

namespace leasehold::test {

/// Why it does not connect; "" if it does.
inline std::string why_not(const DatabaseConfig& database) {
    const auto session = open_session(database);
    return session ? "" : session.error().message;
}

/// The first cell of the answer, as text, or the error.
inline std::string ask(const DatabaseConfig& database, const std::string& sql,
                       std::size_t column = 0) {
    const auto session = open_session(database);
    if (!session) return session.error().message;
    const auto answer = (*session)->run_raw(sql);
    if (!answer) return answer.error().message;
    const Cell& cell = answer->rows.at(0).at(column);
    if (const auto* number = std::get_if<std::int64_t>(&cell)) return std::to_string(*number);
    return std::get<std::string>(cell);
}

/// How long a session that has so much time takes to connect, or not.
inline std::chrono::milliseconds time_to_connect(const DatabaseConfig& database,
                                                 std::chrono::milliseconds patience,
                                                 std::string* error = nullptr) {
    const auto session = make_session(database);
    const auto start = std::chrono::steady_clock::now();
    (*session)->set_deadline(start + patience);
    const auto done = (*session)->connect();
    if (error != nullptr) *error = done ? "" : done.error().message;
    return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() -
                                                                 start);
}

/// The first of the two hosts swallows packets, and gets half of the time.
inline void expect_time_left_for_second_host(DatabaseConfig database) {
    // Only the deadline may end the wait for the first host.
    database.connect_timeout_s = 3600;
    if (database.type == DatabaseType::Postgres) database.tcp_user_timeout_s = 0;
    std::string error;
    const auto connects = [&](std::chrono::milliseconds deadline) {
        EXPECT_GE(time_to_connect(database, deadline, &error), deadline * 45 / 100);
        return error.empty();
    };
    EXPECT_TRUE(with_growing_deadline(std::chrono::seconds(1), connects)) << error;
}

/// The host never answers: the deadline ends the wait, long before connect-timeout would.
inline void expect_deadline_ends_connecting(DatabaseConfig database) {
    database.connect_timeout_s = 2 * kHangLimit.count();
    std::string error;
    EXPECT_LT(time_to_connect(database, std::chrono::milliseconds(300), &error), kHangLimit);
    EXPECT_NE(error.find(database.host + ": timeout expired"), std::string::npos) << error;
}

/// The answer does not come within kHangLimit: the deadline ends the call, and its connection.
inline void expect_deadline_ends(Session& session, const std::string& sql) {
    const auto start = std::chrono::steady_clock::now();
    session.set_deadline(start + std::chrono::milliseconds(200));
    const auto answer = session.run_raw(sql);
    EXPECT_LT(std::chrono::steady_clock::now() - start, kHangLimit);
    ASSERT_FALSE(answer);
    EXPECT_EQ(answer.error().kind, SessionError::Kind::InDoubt);
    EXPECT_NE(answer.error().message.find("no answer in time"), std::string::npos)
        << answer.error().message;
    EXPECT_FALSE(session.connected());
}

inline bool has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

}  // namespace leasehold::test
