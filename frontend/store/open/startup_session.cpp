#include "store/open/startup_session.h"

#include "store/open/session_factory.h"

namespace leasehold {

std::chrono::seconds startup_check_limit(const DatabaseConfig& database) {
    const bool may_exit = database.retry_on_startup == false ||
                          (database.reconnect_tries_max() && database.exits_after_last_try());
    // PostgreSQL's check of the schema waits up to a minute for a migration's locks.
    return std::chrono::seconds(may_exit ? 70 : 10);
}

Result<std::unique_ptr<Session>> open_startup_session(const DatabaseConfig& database) {
    auto session = open_session(database);
    if (session && database.type != DatabaseType::Sqlite) {
        (*session)->set_deadline(Session::Deadline::clock::now() + startup_check_limit(database));
    }
    return session;
}

}  // namespace leasehold
