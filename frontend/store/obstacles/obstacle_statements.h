#pragma once
// Statements for Session::run_raw() that find out why writes fail. A frontend sends them only after
// a failure.

#include <string>
#include <string_view>

#include "base/ip.h"
#include "store/session.h"

namespace leasehold::statements {

/// PostgreSQL only. The second replaces a failed transaction by an empty one, in a single call, so
/// that a pooler keeps it on the same connection.
inline constexpr std::string_view kSearchPath = "SHOW search_path";
inline constexpr std::string_view kSearchPathAnew = "ROLLBACK; BEGIN; SHOW search_path";

/// MySQL only: the session stops waiting for locks, or waits as a new one does. MariaDB takes the
/// 0, but MySQL keeps its minimum of a second.
inline constexpr std::string_view kWaitForNoLock =
    "SET SESSION lock_wait_timeout = 0, SESSION innodb_lock_wait_timeout = 0";
inline constexpr std::string_view kWaitForLocks =
    "SET SESSION lock_wait_timeout = 1, SESSION innodb_lock_wait_timeout = 1";

/// Changes nothing, but needs the same lock on the table as any write.
std::string write_nothing_to(std::string_view table);

/// These return at most one row, with a text that names the session that holds the lock. They are
/// empty where the database cannot tell. On MySQL they need the privilege PROCESS.
std::string holder_of_row(Dialect dialect, const Ip& address);
std::string holder_of_table(Dialect dialect, std::string_view table);

}  // namespace leasehold::statements
