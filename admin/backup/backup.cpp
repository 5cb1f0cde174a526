#include "admin/backup/backup.h"

#include <algorithm>
#include <chrono>
#include <format>
#include <future>
#include <ranges>

#include "admin/backup/backup_file.h"
#include "admin/backup/copy_progress.h"
#include "admin/command/command.h"
#include "admin/command/output_file.h"
#include "admin/migrate/migrator.h"
#include "base/text.h"

namespace leasehold {
namespace {

namespace fs = std::filesystem;

/// The size of a typical row with its indexes.
constexpr std::uintmax_t kBytesPerRow = 200;
/// The disk may also hold the database, so a backup leaves this much of it free, or a twentieth.
constexpr std::uintmax_t kBytesLeftFree = 256'000'000;

Result<void> check_room(const fs::path& file, std::uintmax_t needed) {
    std::error_code unknown;
    const fs::space_info space = fs::space(file.parent_path(), unknown);
    const std::uintmax_t wanted = needed + std::min(kBytesLeftFree, space.capacity / 20);
    if (unknown || space.available >= wanted) return {};
    return fail(std::format(
        "the disk of {} has {} free, but the backup needs about {}: make room, or use another disk",
        file.parent_path().string(), megabytes_text(space.available), megabytes_text(wanted)));
}

/// A backup that is complete, but not in its place yet.
struct Snapshot {
    RowCounts counts;
    std::set<std::string> left_out = {};  ///< tables and columns that this release does not know
    DatabaseTime made_at = {};
};

Result<void> copy_to_file(const Table& table, TableSession& source, TableSession& file,
                          const fs::path& path, CopyProgress& progress) {
    const auto write_page = [&](std::span<const Row> rows) {
        progress.add(rows.size());
        return check_room(path, 0).and_then([&] { return file.insert(table, rows); });
    };
    // The steps of the schema have put rows into some tables.
    return file.execute(delete_rows(table.name)).and_then([&] {
        return file.without_indexes(table, [&] { return source.read(table, write_page); });
    });
}

/// The file gets the database's version of the schema, so that the release before an upgrade can
/// use it too.
Result<Snapshot> copy_server(TableSession& source, int version, const fs::path& path,
                             std::ostream& out) {
    auto file = TableSession::open(sqlite_file(path));
    if (!file) return std::unexpected(file.error());
    auto tables = file->execute(statements::kWriteBackup)
                      .and_then([&] { return create_schema(*file, version); })
                      .and_then([&] { return tables_of_file(*file); });
    if (!tables) return std::unexpected(tables.error());
    const auto left_out = match_tables(*tables, source);
    if (!left_out) return std::unexpected(left_out.error());
    std::erase_if(*tables, is_bookkeeping);

    const auto counts =
        source.execute(backup_statements(source.dialect()).begin_snapshot).and_then([&] {
            return count_tables(source, *tables);
        });
    if (!counts) return std::unexpected(counts.error());
    auto done = check_room(path, total_of(*counts) * kBytesPerRow).and_then([&] {
        return file->execute("BEGIN");
    });
    CopyProgress progress(out, *counts);
    for (const Table& table : *tables) {
        if (done) done = copy_to_file(table, source, *file, path, progress);
    }
    return done.and_then([&] { return file->execute("COMMIT"); }).transform([&] {
        return Snapshot{*counts, *left_out};
    });
}

/// SQLite copies its own file ten times faster than its rows could be read and written.
Result<Snapshot> copy_sqlite(const TableSession& source, const fs::path& path, std::ostream& out) {
    auto tables = tables_of_file(source);
    if (!tables) return std::unexpected(tables.error());
    const auto own = own_tables();
    if (!own) return std::unexpected(own.error());
    // The copy has a user's own tables too, but their rows are not counted.
    std::erase_if(*tables, [&](const Table& table) {
        return is_bookkeeping(table) || !std::ranges::contains(*own, table.name, &Table::name);
    });
    const auto counts = count_tables(source, *tables);
    if (!counts) return std::unexpected(counts.error());
    const auto bytes = source.number(statements::kSqliteBytesInUse);
    if (!bytes) return std::unexpected(bytes.error());
    const auto size = static_cast<std::uintmax_t>(*bytes);
    if (auto room = check_room(path, size); !room) return std::unexpected(room.error());
    CopyProgress progress(out, *counts);
    auto copied = std::async([&] { return source.execute(copy_file_into(path)); });
    while (copied.wait_for(std::chrono::milliseconds(100)) == std::future_status::timeout) {
        std::error_code unknown;
        progress.reach(static_cast<double>(fs::file_size(path, unknown)) /
                       static_cast<double>(size));
    }
    return copied.get()
        .and_then([&] { return TableSession::open(sqlite_file(path)); })
        .and_then([&](const TableSession& file) { return count_tables(file, *tables); })
        .transform([](const RowCounts& in_file) { return Snapshot{in_file}; });
}

Result<Snapshot> write_snapshot(const DatabaseConfig& database, const fs::path& path,
                                std::ostream& out) {
    const auto schema = read_schema_version(database);
    if (!schema) return std::unexpected(schema.error());
    if (schema->version == 0 || schema->oldest_compatible > kSchemaVersion) {
        return std::unexpected(check_schema(*schema).error());
    }
    auto source = TableSession::open(database);
    if (!source) return std::unexpected(source.error());
    const auto now = source->now();
    if (!now) return std::unexpected(now.error());
    auto snapshot =
        database.type == DatabaseType::Sqlite
            ? copy_sqlite(*source, path, out)
            : copy_server(*source, std::min(schema->version, kSchemaVersion), path, out);
    if (snapshot) snapshot->made_at = *now;
    return snapshot;
}

/// How the names of a database's backups begin in a folder.
std::string name_in_folder(const DatabaseConfig& database, bool is_further) {
    std::string name = fs::path(database.name).stem();
    // Further databases of one frontend may have the same name on other servers.
    if (is_further && database.type != DatabaseType::Sqlite) name += "@" + database.host;
    std::ranges::replace(name, '/', '_');
    return name + "-";
}

std::string stamped_name(const std::string& prefix, DatabaseTime time) {
    const std::chrono::sys_seconds seconds(std::chrono::seconds(time.us / 1'000'000));
    return std::format("{}{:%Y%m%dT%H%M%SZ}.sqlite", prefix, seconds);
}

/// Only files with such a name and a checksum count, so a copy that an operator has renamed or
/// changed stays. `newest` stays even if the clock has gone back.
void delete_old_backups(const fs::path& newest, const std::string& prefix, std::ostream& out) {
    std::error_code ignored;
    std::vector<fs::path> older;
    for (const fs::directory_entry& entry : fs::directory_iterator(newest.parent_path(), ignored)) {
        const std::string name = entry.path().filename();
        if (name.starts_with(prefix) && name.ends_with("Z.sqlite") && entry.path() != newest &&
            name.size() == newest.filename().string().size() && has_checksum(entry.path())) {
            older.push_back(entry.path());
        }
    }
    std::ranges::sort(older, std::ranges::greater{});
    for (const fs::path& path : older | std::views::drop(kBackupsKept - 1)) {
        if (fs::remove(path, ignored)) out << "Deleted " << printable(path.string()) << "\n";
    }
}

/// `target` is a file, or with a `prefix` a folder.
Result<void> back_up(const DatabaseConfig& database, const fs::path& target,
                     const std::string& prefix, std::ostream& out, std::ostream& error) {
    const auto partial = PartialFile::beside(prefix.empty() ? target : target / prefix);
    if (!partial) return std::unexpected(partial.error());
    auto snapshot = write_snapshot(database, (*partial)->path(), out);
    if (!snapshot) return std::unexpected(snapshot.error());
    const fs::path path =
        prefix.empty() ? target : target / stamped_name(prefix, snapshot->made_at);
    auto done =
        add_checksum((*partial)->path()).and_then([&] { return (*partial)->move_to(path); });
    if (!done) return done;
    if (!snapshot->left_out.empty()) {
        error << "WARNING/leasehold-admin: the backup lacks what is not in this release's schema: "
              << printable(join(snapshot->left_out, ", ")) << "\n";
    }
    std::error_code unknown;
    out << std::format("Wrote {}: {} and {} in all, as of {} ({})\n", printable(path.string()),
                       counted(snapshot->counts["lease"], "lease"),
                       counted(total_of(snapshot->counts), "row"), utc_text_of(snapshot->made_at),
                       megabytes_text(fs::file_size(path, unknown)));
    if (!prefix.empty()) delete_old_backups(path, prefix, out);
    return {};
}

Result<void> back_up_to_file(const AdminOptions& options, const std::string& name,
                             std::ostream& out, std::ostream& error) {
    const auto target = output_target(name);
    if (!target) return std::unexpected(target.error());
    if (target->streams || name == "-") {
        return fail("a backup is a SQLite file, which no pipe can take: name a file or a folder");
    }
    const fs::path path = target->path;
    std::error_code missing;
    // SQLite would apply the log of a database that is in use to the backup.
    if (fs::equivalent(path, options.database.name, missing) ||
        fs::exists(path.string() + "-wal", missing)) {
        return fail(name + " is a database that is in use: name another file");
    }
    if (fs::file_size(path, missing) > 0 && !missing && !has_checksum(path) && !options.yes) {
        return fail(name + " exists, and is no backup: name another file, or add --yes");
    }
    for (const DatabaseConfig& other : options.other_databases) {
        error << "WARNING/leasehold-admin: the frontend also uses the database "
              << printable(other.name) << ". To back up each database, name a folder\n";
    }
    return back_up(options.database, path, "", out, error);
}

}  // namespace

int backup_command(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const std::vector<std::string>& operands = options.config.operands;
    if (operands.empty() == options.output_file.empty()) {
        return refuse(error,
                      {"name one file or folder for the backup, as in: backup leases.backup"});
    }
    const std::string& target = operands.empty() ? options.output_file : operands.front();
    if (std::error_code missing; !fs::is_directory(target, missing)) {
        const auto done = back_up_to_file(options, target, out, error);
        return done ? 0 : refuse(error, done.error());
    }
    int exit_code = 0;
    const auto back_up_one = [&](const DatabaseConfig& database, bool is_further) {
        const auto done =
            back_up(database, target, name_in_folder(database, is_further), out, error);
        if (!done) exit_code = refuse(error, done.error());
    };
    back_up_one(options.database, /*is_further=*/false);
    for (const DatabaseConfig& other : options.other_databases) {
        back_up_one(other, /*is_further=*/true);
    }
    return exit_code;
}

}  // namespace leasehold
