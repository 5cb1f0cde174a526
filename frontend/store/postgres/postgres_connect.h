#pragma once
// How a PostgresSession connects: options, TLS, and the settings of a new session.

#include <functional>
#include <string>

#include "store/postgres/postgres_connection.h"
#include "store/servers/connect_order.h"

namespace leasehold {

/// libpq's connection string for one target.
std::string postgres_conninfo(const DatabaseConfig& database, const ConnectTarget& target);

/// What to append to libpq's error if the server has not proved its identity. Otherwise empty.
std::string postgres_proof_advice(const DatabaseConfig& database, const ConnectTarget& target,
                                  std::string_view error);

/// Connects by a deadline, since libpq's own timeout counts whole seconds, two at least. Throws
/// pqxx::broken_connection.
OwnedPGconn connect_postgres(const std::string& conninfo, Session::Deadline deadline);

using PostgresRun = std::function<SessionResult<Answer>(std::string_view sql)>;

/// Makes a new connection a session as postgres_session.h promises it. Its own errors begin with
/// `where`.
SessionResult<void> set_up_postgres(const DatabaseConfig& database, const std::string& where,
                                    const PostgresRun& run);

}  // namespace leasehold
