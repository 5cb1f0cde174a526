#include "store/open/session_factory.h"

#include <chrono>
#include <map>
#include <mutex>

#include "store/access/audited_session.h"
#include "store/events/known_subscribers.h"
#include "store/memory/memory_frontend_registry.h"
#include "store/memory/memory_lease_store.h"
#include "store/mysql/mysql_session.h"
#include "store/postgres/postgres_session.h"
#include "store/registry/frontend_registry.h"
#include "store/registry/secret.h"
#include "store/registry/server_duid.h"
#include "store/registry/sql_frontend_registry.h"
#include "store/servers/shared_database.h"
#include "store/servers/steady_session.h"
#include "store/sqlite/sqlite_session.h"

namespace leasehold {
namespace {

/// The memory database has no server, so it takes the host's time once, and ignores later jumps.
DatabaseTime system_now() {
    using std::chrono::steady_clock;
    static const auto kOrigin = std::chrono::system_clock::now().time_since_epoch() -
                                steady_clock::now().time_since_epoch();
    const auto now = kOrigin + steady_clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::microseconds>(now).count()};
}

/// The stores and the registry of a process queue for one lock. SQLite's own lock is polled, so a
/// series of short transactions would keep every other writer out until it ends.
SqliteSettings queued_sqlite(const std::string& file) {
    static std::mutex mutex;
    static std::map<std::string, SqliteSettings> by_file;
    const std::lock_guard lock(mutex);
    return by_file.try_emplace(file, SqliteSettings{.file = file}).first->second;
}

}  // namespace

Result<std::unique_ptr<Session>> make_session(const DatabaseConfig& database,
                                              MissingFile missing_file) {
    switch (database.type) {
        case DatabaseType::Postgres:
            return make_postgres_session(database);
        case DatabaseType::Sqlite: {
            SqliteSettings settings;
            settings.file = database.name;
            settings.create = missing_file == MissingFile::Create;
            return std::make_unique<SqliteSession>(std::move(settings));
        }
        case DatabaseType::MySql:
            return make_mysql_session(database);
        case DatabaseType::Memory:
            return fail("lease-database: a database in memory takes no SQL");
    }
    return fail("lease-database: unknown type");
}

Result<std::unique_ptr<Session>> open_session(const DatabaseConfig& database,
                                              MissingFile missing_file) {
    auto session = make_session(database, missing_file);
    if (!session) return session;
    if (auto connected = (*session)->connect(); !connected) {
        return fail(connected.error().message);
    }
    if (AuditScope::is_open()) return audited_session(std::move(*session), database);
    return session;
}

Result<SessionHandle> session_for(const DatabaseConfig& database, const SessionPurpose& purpose) {
    const std::shared_ptr<SharedDatabase> shared = find_shared_database(database);
    const DatabaseConfig named = shared->named(database, purpose.name);
    auto session = database.type == DatabaseType::Sqlite
                       ? std::make_unique<SqliteSession>(queued_sqlite(database.name))
                       : make_session(named);
    if (!session) return std::unexpected(session.error());
    if (shared->time()) session = steady_session(std::move(*session), shared->time());
    if (purpose.name == SessionPurpose::commands().name) {
        session = audited_session(std::move(*session), database);
    }
    return shared->share(named,
                         std::make_shared<SharedSession>(std::move(*session), purpose.is_shared));
}

void inspect_servers(const DatabaseConfig& database) {
    if (database.type == DatabaseType::Postgres) inspect_other_servers(database, postgres_driver());
    if (database.type == DatabaseType::MySql) inspect_other_servers(database, mysql_driver());
}

StoreOptions store_options_of(const HistoryConfig& history, const std::string& frontend) {
    StoreOptions options;
    if (history.enabled) options.recorded_as = frontend;
    options.frontend = frontend;
    options.subscribers = std::make_shared<KnownSubscribers>();
    return options;
}

MakeStores store_maker(const DatabaseConfig& database, Random random, const StoreOptions& options) {
    const auto memory = database.type == DatabaseType::Memory
                            ? std::make_shared<MemoryDatabase>(system_now, options)
                            : nullptr;
    const auto quiet = std::make_shared<QuietCheck>();
    const auto dice = std::make_shared<Random>(random);
    return [=, mutex = std::make_shared<std::mutex>()](const SessionPurpose& purpose) {
        const std::lock_guard lock(*mutex);
        if (memory) return memory_stores(memory, dice->split());
        const SessionHandle session = session_for(database, purpose).value();
        // A worker replaces its stores after an error, but its hosts database may keep the session.
        if (!purpose.is_shared) session->must_reconnect = true;
        return sql_stores(session, dice->split(), options, quiet);
    };
}

Result<std::unique_ptr<FrontendRegistry>> make_registry(const DatabaseConfig& database) {
    if (database.type == DatabaseType::Memory) {
        auto key = new_secret(kGossipKeySize);
        if (!key) return std::unexpected(key.error());
        auto duid = new_server_duid();
        if (!duid) return std::unexpected(duid.error());
        return std::make_unique<MemoryFrontendRegistry>(
            std::make_shared<MemoryFrontends>(system_now, std::move(*key), std::move(*duid)));
    }
    auto session = session_for(database, SessionPurpose::registration());
    if (!session) return std::unexpected(session.error());
    return std::make_unique<SqlFrontendRegistry>(std::move(*session));
}

}  // namespace leasehold
