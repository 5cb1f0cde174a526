#pragma once
// Lets a test order two transactions that want the same row, on PostgreSQL or MariaDB.

#include <gtest/gtest.h>

#include <chrono>

#include "tests/store/bed.h"
#include "tests/support/mariadb_install.h"

namespace leasehold::test {

/// Returns when a session waits for a lock, or after 2 s. The timeout is no failure, because a
/// store waits only 50 ms on PostgreSQL, which a busy observer can miss.
inline void wait_for_blocked_session(Session& observer, BedKind kind) {
    // InnoDB does not refresh its table of transactions while it is polled, so use its counter.
    const std::string query = kind == BedKind::Postgres
                                  ? "SELECT count(*) FROM pg_locks WHERE NOT granted"
                                  : "SELECT CAST(VARIABLE_VALUE AS SIGNED) FROM " +
                                        mariadb_table("GLOBAL_STATUS") +
                                        " WHERE VARIABLE_NAME = 'INNODB_ROW_LOCK_CURRENT_WAITS'";
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(2);
    while (std::chrono::steady_clock::now() < end) {
        const auto waiting = observer.run_raw(query);
        ASSERT_TRUE(waiting) << waiting.error().message;
        if (std::get<std::int64_t>(waiting->rows.at(0).at(0)) > 0) return;
    }
}

}  // namespace leasehold::test
