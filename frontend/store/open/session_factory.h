#pragma once
// From lease-database to sessions and stores.

#include <functional>
#include <memory>

#include "domain/settings/database_settings.h"
#include "store/open/sql_stores.h"

namespace leasehold {

enum class MissingFile : std::uint8_t { Refuse, Create };

/// A session that is not connected yet. `missing_file` is for SQLite: db-init creates, others do
/// not. Error: the type has no sessions (memory).
Result<std::unique_ptr<Session>> make_session(const DatabaseConfig& database,
                                              MissingFile missing_file = MissingFile::Refuse);

/// The same, connected. Error: says to what, and why not.
Result<std::unique_ptr<Session>> open_session(const DatabaseConfig& database,
                                              MissingFile missing_file = MissingFile::Refuse);

/// The frontend's session for this purpose; outside a frontend, a new one. On SQLite its writes
/// take turns with those of the other sessions.
Result<SessionHandle> session_for(const DatabaseConfig& database, const SessionPurpose& purpose);

/// inspect_other_servers() for any database. Does nothing unless it has servers.
void inspect_servers(const DatabaseConfig& database);

/// The options for the frontend with this name.
StoreOptions store_options_of(const HistoryConfig& history, const std::string& frontend);

/// Makes the stores of one process, all over one database.
MakeStores store_maker(const DatabaseConfig& database, Random random,
                       const StoreOptions& options = {});

/// The leases, for a tool that needs one session.
inline std::shared_ptr<LeaseStore> open_leases(const DatabaseConfig& database, Random random,
                                               Duration deadline = StoreOptions().deadline) {
    return store_maker(database, random, {.deadline = deadline})(SessionPurpose::commands()).leases;
}

}  // namespace leasehold
