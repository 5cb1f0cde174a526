#include "store/open/startup_session.h"

#include <chrono>

#include "store/open/session_factory.h"

namespace leasehold {

Result<std::unique_ptr<Session>> open_startup_session(const DatabaseConfig& database) {
    // The check waits up to a minute for a migration's locks. A frontend that may exit after a
    // failed check must not cut that short.
    const bool may_exit = database.retry_on_startup == false || database.max_reconnect_tries ||
                          database.reconnect_wait_ms == 0U;
    const std::chrono::seconds limit(may_exit ? 70 : 10);
    auto session = open_session(database);
    if (session && database.type != DatabaseType::Sqlite) {
        (*session)->set_deadline(Session::Deadline::clock::now() + limit);
    }
    return session;
}

}  // namespace leasehold
