#pragma once
// The session with which a starting frontend checks a database, before it has any store.

#include <chrono>
#include <memory>

#include "domain/settings/database_settings.h"
#include "store/session.h"

namespace leasehold {

/// How long one check may take. A frontend that may exit after a failed check waits longer.
std::chrono::seconds startup_check_limit(const DatabaseConfig& database);

/// As open_session(), but all statements to a server share one deadline. Without it, a primary that
/// goes silent would keep the frontend from trying the next server.
Result<std::unique_ptr<Session>> open_startup_session(const DatabaseConfig& database);

}  // namespace leasehold
