#pragma once
// Recognises the errors of PostgreSQL that an operator must act on. Belongs to the session's
// thread.

#include <string>

#include "store/postgres/postgres_connection.h"
#include "store/session.h"

namespace leasehold {

/// PostgresConnection::prepare(). If a table is missing only because a pooler has lost the
/// session's search_path, this throws as throw_lost_by_pooler() does.
PostgresResult prepare_in_own_schema(PostgresConnection& server, const std::string& name,
                                     const std::string& sql);

/// Throws the error that the server gives for an unknown prepared statement.
[[noreturn]] void throw_lost_by_pooler(const std::string& what);

/// Sets the error's cause from the driver's exception, and names a pooler in its message.
SessionError with_cause(SessionError error, const std::exception& thrown);

}  // namespace leasehold
