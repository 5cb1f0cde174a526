#include "admin/migrate/migrator.h"

#include <filesystem>

#include "admin/migrate/gossip_key.h"
#include "admin/migrate/server_duid.h"
#include "store/open/session_factory.h"
#include "store/open/startup_session.h"
#include "store/private_file.h"

namespace leasehold {

namespace {

std::vector<Step> embedded_steps(Dialect dialect) {
    return steps_for(dialect, embedded_migrations(), kSchemaSteps);
}

/// Older releases let everybody read a SQLite file, which holds gossip's key. To be called only
/// when the file is known to be ours.
void close_file_to_others(const std::string& file, const Progress& progress) {
    for (const char* end : {"", "-wal", "-shm", "-journal"}) {
        const auto closed = close_to_others(file + end);
        if (!closed) progress("WARNING: " + closed.error().message);
    }
}

Result<void> make_what_is_missing(Session& session, const Progress& progress) {
    return ensure_gossip_key(session, progress).and_then([&] {
        return ensure_server_duid(session, progress);
    });
}

Result<SchemaVersion> migrate(const DatabaseConfig& database, MissingFile missing_file,
                              MigrationKind kind, const Progress& progress) {
    const auto session = open_session(database, missing_file);
    if (!session) return std::unexpected(session.error());
    const std::vector<Step> steps = embedded_steps((*session)->dialect());
    auto version = Migration(**session, steps, progress, make_what_is_missing).run(kind);
    if (version && database.type == DatabaseType::Sqlite) {
        close_file_to_others(database.name, progress);
    }
    return version;
}

bool is_foreign(const SchemaFound& found) { return !found.ours && !found.tables.empty(); }

std::string text_of(int version) { return std::to_string(version) + ".0"; }

Result<SchemaFound> inspect_schema(const std::unique_ptr<Session>& session) {
    const std::vector<Step> steps = embedded_steps(session->dialect());
    return Migration(*session, steps, [](const std::string&) {}).inspect();
}

Result<SchemaVersion> read_own_version(const std::unique_ptr<Session>& session) {
    const auto found = inspect_schema(session);
    if (!found) return std::unexpected(found.error());
    if (is_foreign(*found))
        return fail("the database is not Leasehold's, it holds " + found->tables.front() +
                    (found->tables.size() > 1 ? " and more" : "") +
                    "; give Leasehold one of its own");
    return found->version;
}

}  // namespace

Result<SchemaVersion> read_schema_version(const DatabaseConfig& database) {
    return open_session(database).and_then(read_own_version);
}

Result<SchemaVersion> initialise_schema(const DatabaseConfig& database, const Progress& progress) {
    return migrate(database, MissingFile::Create, MigrationKind::Initialise, progress);
}

Result<SchemaVersion> upgrade_schema(const DatabaseConfig& database, const Progress& progress) {
    return migrate(database, MissingFile::Refuse, MigrationKind::Upgrade, progress);
}

Result<std::vector<std::string>> planned_statements(const DatabaseConfig& database,
                                                    MigrationKind kind) {
    DatabaseConfig looked_at = database;
    // An empty database for what is not there yet.
    const bool missing = database.type == DatabaseType::Sqlite &&
                         kind == MigrationKind::Initialise &&
                         !std::filesystem::exists(database.name);
    if (missing) looked_at.name = ":memory:";
    const auto session =
        open_session(looked_at, missing ? MissingFile::Create : MissingFile::Refuse);
    if (!session) return std::unexpected(session.error());
    const std::vector<Step> steps = embedded_steps((*session)->dialect());
    return Migration(**session, steps, [](const std::string&) {}).plan(kind);
}

Result<SchemaVersion> ensure_schema(const DatabaseConfig& database, const Progress& progress) {
    if (database.type == DatabaseType::Memory)
        return SchemaVersion{kSchemaVersion, kSchemaSteps.back().oldest_compatible};
    auto found = database.type == DatabaseType::Sqlite
                     ? migrate(database, MissingFile::Create, MigrationKind::AtStart, progress)
                     : open_startup_session(database).and_then(read_own_version);
    if (!found) return found;
    if (auto fits = check_schema(*found); !fits) return std::unexpected(fits.error());
    return found;
}

bool is_unfit(const DatabaseConfig& database) {
    if (database.type == DatabaseType::Memory) return false;
    const auto found = open_startup_session(database).and_then(inspect_schema);
    return found && (is_foreign(*found) || found->version.oldest_compatible > kSchemaVersion);
}

Result<void> check_schema(const SchemaVersion& found) {
    if (found.version == 0)
        return fail("the database is not initialized; run leasehold-admin db-init");
    if (found.version < kSchemaVersion)
        return fail("the database's schema " + text_of(found.version) +
                    " is too old, this release needs " + text_of(kSchemaVersion) +
                    "; run leasehold-admin db-upgrade");
    if (found.oldest_compatible > kSchemaVersion)
        return fail("the database's schema " + text_of(found.version) +
                    " is too new, this release knows " + text_of(kSchemaVersion) +
                    " and it wants " + text_of(found.oldest_compatible) +
                    "; upgrade this frontend");
    return {};
}

}  // namespace leasehold
