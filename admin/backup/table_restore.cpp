#include "admin/backup/table_restore.h"

#include <algorithm>
#include <format>

#include "admin/backup/backup_file.h"
#include "admin/backup/copy_progress.h"
#include "admin/backup/ledger_change.h"
#include "admin/backup/newer_rights.h"
#include "base/ip.h"
#include "store/access/account.h"
#include "store/cells.h"
#include "store/repair/restore_notice.h"
#include "store/repair/sql_ledger.h"

namespace leasehold {
namespace {

/// Which of the database's own rows a restore keeps.
enum class Kept : std::uint8_t {
    None,
    All,          ///< and the backup adds those that it lacks
    NewerLeases,  ///< the live ones that were written after the backup, since clients use them
    NewerRights,  ///< newer_rights.h
    /// All, in place of the backup's, if the database is the backup's source and has been used
    /// since. Otherwise none.
    IfNewer,
    /// The same if the database has had frontends, whose present state these rows are.
    IfServed,
    /// Those that equal the backup's. In the backup's source most do, and MariaDB reads a row
    /// several times faster than it replaces one.
    Equal,
};

/// All other tables keep nothing.
constexpr std::pair<std::string_view, Kept> kKeptRows[] = {
    {"lease", Kept::NewerLeases},      {"lease_change", Kept::All},
    {"audit_record", Kept::All},       {"cluster_log", Kept::All},
    {"pool_sample", Kept::All},        {"account", Kept::NewerRights},
    {"credential", Kept::NewerRights}, {"gossip_key", Kept::IfNewer},
    {"server_duid", Kept::IfNewer},    {"audit_setting", Kept::IfNewer},
    {"frontend", Kept::IfServed},      {"configured_pool", Kept::IfServed},
    {"config_use", Kept::IfServed},    {"duty", Kept::IfServed},
    {"subscriber", Kept::IfServed},    {"lease_event", Kept::IfServed},
    {"lease_index", Kept::Equal},      {"device", Kept::Equal},
    {"relay_heard", Kept::IfServed},   {"relay_subnet", Kept::IfServed},
};

Kept kept_rows_of(const Table& table) {
    const auto* found = std::ranges::find(kKeptRows, std::string_view(table.name),
                                          &std::pair<std::string_view, Kept>::first);
    return found == std::end(kKeptRows) ? Kept::None : found->second;
}

Result<std::vector<Row>> read_whole(TableSession& from, const Table& table,
                                    std::string_view condition) {
    std::vector<Row> all;
    const auto add = [&](std::span<const Row> rows) {
        all.append_range(rows);
        return Result<void>();
    };
    return from.read(table, add, condition).transform([&] { return std::move(all); });
}

class TableRestore {
  public:
    TableRestore(TableSession& backup, TableSession& database, CopyProgress& progress)
        : backup_(backup), database_(database), progress_(progress) {}

    /// Call it in a transaction.
    Result<Restored> run(std::span<const Table> tables);

  private:
    Result<void> compare_copies(std::span<const Table> tables);
    Result<void> restore(const Table& table);
    Result<void> add_backup_rows(const Table& table);
    Result<void> restore_leases(const Table& table);
    Result<void> delete_overlapped_prefixes(const Table& leases);
    Result<void> restore_rights(const Table& table);
    Result<void> begin_epoch(const Ledger& replaced);

    Doubt doubt_;  ///< of the database that is replaced
    DatabaseTime gap_from_;
    TableSession& backup_;
    TableSession& database_;
    CopyProgress& progress_;
    DatabaseTime now_, backup_used_at_, database_used_at_;
    bool is_source_ = false;  ///< the backup was made of this database, or of a copy of it
    bool has_served_ = false;
    Restored restored_;
};

Result<Restored> TableRestore::run(std::span<const Table> tables) {
    Result<void> done;
    for (const Table& table : tables) {
        if (done) done = database_.execute(lock_table(table.name, database_.dialect()));
    }
    if (done) done = compare_copies(tables);
    if (!done) return std::unexpected(done.error());
    const auto replaced = SqlLedger(database_.session()).read();
    if (!replaced) return fail(replaced.error().message);
    doubt_ = replaced->state.doubt;
    // Every removal of a right leaves an entry.
    const auto last_entry = database_.number(last_entry_before(doubt_.restored_at));
    if (!last_entry) return std::unexpected(last_entry.error());
    gap_from_ = std::max(doubt_.data_of, DatabaseTime{*last_entry});
    for (const Table& table : tables) {
        if (done) done = restore(table);
    }
    for (const std::string_view sql : statements::kRetireFrontends) {
        if (done && !has_served_) done = database_.execute(sql);
    }
    if (done) done = database_.execute(backup_statements(database_.dialect()).after_events);
    if (done) done = begin_epoch(*replaced);
    return done.transform([&] { return restored_; });
}

/// The ledger is the backup's by now.
Result<void> TableRestore::begin_epoch(const Ledger& replaced) {
    OwnRecord known;
    known.state.failovers = replaced.state.failovers;
    // If frontends have served since a backup was sealed, this is no move.
    if (is_source_) known.row.seen_at = replaced.last_beat();
    const auto restore_ledger = [&](Ledger ledger, Epoch epoch) {
        // The frontends of SQLite and Galera did not beat before release 0.5.
        if (ledger.last_beat() == DatabaseTime{}) ledger.state.pruned_until = backup_used_at_;
        return Result<Ledger>(with_restore(std::move(ledger), known, epoch));
    };
    return change_locked_ledger(database_.session(), restore_ledger)
        .transform([&](const ChangedLedger& changed) {
            restored_.starts_doubt = changed.after.state.doubt.restored_at == changed.after.now;
        });
}

Result<void> TableRestore::compare_copies(std::span<const Table> tables) {
    const auto now = database_.now();
    if (!now) return std::unexpected(now.error());
    const auto backup_used_at = backup_.last_use(tables), used_at = database_.last_use(tables);
    if (!backup_used_at || !used_at) {
        return std::unexpected((used_at ? backup_used_at : used_at).error());
    }
    const auto backup_duids = backup_.rows(statements::kDuidsWithTimes);
    const auto duids = database_.rows(statements::kDuidsWithTimes);
    if (!backup_duids || !duids) return std::unexpected((duids ? backup_duids : duids).error());
    const auto frontends = database_.number(count_rows("frontend"));
    if (!frontends) return std::unexpected(frontends.error());
    now_ = *now;
    backup_used_at_ = *backup_used_at;
    database_used_at_ = *used_at;
    is_source_ = std::ranges::find_first_of(*duids, *backup_duids) != duids->end();
    has_served_ = *frontends > 0;
    return {};
}

Result<void> TableRestore::restore(const Table& table) {
    switch (kept_rows_of(table)) {
        case Kept::All:
            return add_backup_rows(table);
        case Kept::NewerLeases:
            return restore_leases(table);
        case Kept::NewerRights:
            return restore_rights(table);
        case Kept::IfNewer:
            if (is_source_ && database_used_at_ >= backup_used_at_) return {};
            break;
        case Kept::IfServed:
            if (has_served_) return {};
            break;
        case Kept::Equal:
            if (!is_source_) break;
            return database_.overwrite(table, backup_, [&](std::span<const Row> rows) {
                progress_.add(rows.size());
                return Result<void>();
            });
        case Kept::None:
            break;
    }
    return database_.execute(delete_rows(table.name)).and_then([&] {
        return add_backup_rows(table);
    });
}

Result<void> TableRestore::add_backup_rows(const Table& table) {
    const auto present = database_.number(count_rows(table.name));
    if (!present) return std::unexpected(present.error());
    const auto add_page = [&](std::span<const Row> rows) {
        progress_.add(rows.size());
        return database_.insert(table, rows, /*skips_present=*/*present > 0);
    };
    const auto fill = [&] { return backup_.read(table, add_page); };
    return *present > 0 ? fill() : database_.without_indexes(table, fill);
}

/// The unique keys leave out the backup's rows for the addresses and owners of newer leases.
Result<void> TableRestore::restore_leases(const Table& table) {
    const auto newer =
        database_.execute(delete_rows(table.name, is_lease_written_after(backup_used_at_, now_)))
            .and_then([&] { return database_.number(count_rows(table.name)); });
    if (!newer) return std::unexpected(newer.error());
    restored_.newer_leases = static_cast<std::uint64_t>(*newer);
    if (auto added = add_backup_rows(table); !added || *newer == 0) return added;
    return delete_overlapped_prefixes(table);
}

/// After delegated-len has changed, a newer prefix may overlap one of the backup at another
/// address. The older lease must have ended then.
Result<void> TableRestore::delete_overlapped_prefixes(const Table& leases) {
    struct Delegation {
        Prefix prefix;
        std::int64_t given_at = 0;
    };
    const Table columns{leases.name,
                        {{"address", BackupColumn::Type::Octets},
                         {"prefix_length", BackupColumn::Type::Number},
                         {"changed_at", BackupColumn::Type::Number}},
                        {0}};
    std::optional<Delegation> last;
    std::vector<Ip> ended;
    const auto compare = [&](std::span<const Row> rows) {
        for (const Row& row : rows) {
            const Delegation next{{Ip::from_bytes(bytes_of(row[0])).value_or(Ip()),
                                   static_cast<std::uint8_t>(number_of(row[1]))},
                                  number_of(row[2])};
            const bool overlaps = last && last->prefix.contains(next.prefix.address);
            const bool is_older = overlaps && next.given_at < last->given_at;
            if (overlaps) ended.push_back((is_older ? next : *last).prefix.address);
            if (!is_older) last = next;
        }
        return Result<void>();
    };
    auto done = database_.read(columns, compare, is_live_prefix(now_));
    for (const Ip& address : ended) {
        const Argument keys = Argument::list({address.bytes()});
        if (done) done = database_.write(delete_by_keys(columns), std::span(&keys, 1));
    }
    return done;
}

/// All sessions end, because the backup would bring back those that have ended since.
Result<void> TableRestore::restore_rights(const Table& table) {
    const bool has_accounts = table.name == "account";
    const std::string condition =
        has_accounts ? "" : std::format("kind <> {}", std::to_underlying(CredentialKind::Session));
    const auto saved = read_whole(backup_, table, condition);
    const auto present = read_whole(database_, table, condition);
    if (!saved || !present) return std::unexpected((saved ? present : saved).error());
    const RightsCopy stored{*present, database_used_at_, gap_from_, doubt_.restored_at};
    const std::vector<Row> rows =
        is_source_ ? newer_rights(table, {*saved, backup_used_at_}, stored) : *saved;
    if (has_accounts) {
        const auto name_of = [name = column_named(table, "name")](const Row& row) {
            return string_of(row[name]);
        };
        for (const Row& row : *saved) {
            if (std::ranges::contains(rows, name_of(row), name_of)) continue;
            restored_.removed_accounts.push_back(name_of(row));
        }
    }
    return database_.execute(delete_rows(table.name)).and_then([&] {
        return database_.insert(table, rows, /*skips_present=*/true);
    });
}

}  // namespace

Result<Restored> restore_tables(TableSession& backup, TableSession& database, std::ostream& out) {
    auto tables = own_tables();
    if (!tables) return std::unexpected(tables.error());
    if (const auto matched = match_tables(*tables, backup); !matched) {
        return fail("the backup is not complete: " + matched.error().message);
    }
    if (const auto matched = match_tables(*tables, database); !matched) {
        return fail(matched.error().message +
                    ". Run this as the schema's owner, or restore into an empty database");
    }
    std::erase_if(*tables, is_bookkeeping);
    auto counts = backup.execute(backup_statements(Dialect::Sqlite).begin_snapshot).and_then([&] {
        return count_tables(backup, *tables);
    });
    if (!counts) return std::unexpected(counts.error());
    CopyProgress progress(out, *counts);
    Session& session = database.session();
    if (const auto begun = session.begin(); !begun) return fail(begun.error().message);
    auto restored = TableRestore(backup, database, progress).run(*tables);
    if (!restored) {
        session.rollback();
        return fail(restored.error().message + ". The database has its old data");
    }
    if (const auto done = session.commit(); !done) {
        const bool is_in_doubt = done.error().kind == SessionError::Kind::InDoubt;
        return fail(done.error().message +
                    (is_in_doubt ? ". The database has either all of the backup or its old data: "
                                   "run this again"
                                 : ". The database has its old data"));
    }
    restored->leases = (*counts)["lease"];
    return restored;
}

}  // namespace leasehold
