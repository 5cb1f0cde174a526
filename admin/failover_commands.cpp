#include "admin/failover_commands.h"

#include <functional>

#include "admin/command/command.h"
#include "admin/import/import_command.h"
#include "admin/migrate/migrator.h"
#include "store/open/session_factory.h"
#include "store/repair/sql_ledger.h"

namespace leasehold {
namespace {

/// Frontends write the ledger too, so a change may lose the race several times.
constexpr unsigned kLedgerTriesMax = 20;

/// Returns the ledger as it was before the change.
Result<Ledger> change_ledger(const DatabaseConfig& database,
                             const std::function<Ledger(const Ledger&)>& change) {
    const auto session = read_schema_version(database).and_then(check_schema).and_then([&] {
        return open_session(database);
    });
    if (!session) return std::unexpected(session.error());
    if (database.type == DatabaseType::Sqlite || !(*session)->sees_all_locks()) {
        return fail("SQLite and Galera have no failovers to repair; nothing was done");
    }
    SqlLedger ledger(**session);
    for (unsigned tries = 0; tries < kLedgerTriesMax; ++tries) {
        const auto seen = ledger.read();
        if (!seen) return fail(seen.error().message);
        const auto written = ledger.write(*seen, change(*seen));
        if (written.value_or(false)) return *seen;
        if (!written && written.error().kind != SessionError::Kind::Retry) {
            return fail(written.error().message);
        }
    }
    return fail("other sessions keep changing or locking the table failover_state: try again");
}

}  // namespace

int failover_accept(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    auto random = system_dice();
    if (!random) return refuse(error, random.error());
    const auto before = change_ledger(options.database, [&](const Ledger& ledger) {
        return with_acceptance(ledger, epoch_from(random->next()));
    });
    if (!before) return refuse(error, before.error());
    out << "Frontends now leave any other server for this database, and write the leases of their "
           "last ten minutes "
           "into it.\nOlder leases that it lacks are lost, and their addresses may be given twice. "
           "No pool is held; after-restore does that.\nIf this was the wrong server, accept the "
           "right one at once.\n";
    return 0;
}

int failover_acknowledge(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto before = change_ledger(options.database, with_acknowledgement);
    if (!before) return refuse(error, before.error());
    if (before->state.missing.empty()) {
        out << "This server has no report of missing leases. If the alarm is on, name the server "
               "that the frontends use.\n";
        return 0;
    }
    for (const std::string& reason : before->state.missing)
        out << "Acknowledged: " << reason << "\n";
    out << "The alarm has ended. The missing leases are not restored, and no pool is held.\n";
    return 0;
}

}  // namespace leasehold
