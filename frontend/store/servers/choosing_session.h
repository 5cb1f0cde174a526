#pragma once
// A Session with a database that has several servers. When it connects, it asks the servers of
// `host` and takes the one with the newest data; ServerChoice has the rules. It counts as
// disconnected once the frontend has moved to another server.

#include <memory>
#include <string_view>

#include "store/servers/connect_order.h"

namespace leasehold {

/// A kind of server.
struct ServerDriver {
    std::uint16_t default_port = 0;
    std::string_view own_host;  ///< a name that the driver resolves by itself
    /// A session with one server that is not connected yet. It refuses a server that takes no
    /// writes, unless the database is `readonly`.
    std::unique_ptr<Session> (*make)(DatabaseConfig, ConnectTarget) = nullptr;
};

/// The error of a driver's call that ran out of memory, and has dropped its connection. The server
/// has refused nothing, so the call may be repeated. `commits`: it may have been committed already.
inline SessionError out_of_memory(const std::string& where, bool commits) {
    return {commits ? SessionError::Kind::InDoubt : SessionError::Kind::Lost,
            where + "this process ran out of memory; give it more"};
}

/// The session is not connected yet, and belongs to one thread.
std::unique_ptr<Session> make_choosing_session(DatabaseConfig database, ServerDriver driver);

/// `host` cannot name more than one server.
bool has_one_server(const DatabaseConfig& database);

/// Asks the servers that the frontend does not use, for ServerChoice::inspect(). Returns within
/// 2 s.
void inspect_other_servers(const DatabaseConfig& database, const ServerDriver& driver);

}  // namespace leasehold
