#include "store/open/sql_stores.h"

#include "store/access/account_store.h"
#include "store/access/audit_store.h"
#include "store/cells.h"
#include "store/changes/change_journal.h"
#include "store/devices/device_store.h"
#include "store/devices/other_server_store.h"
#include "store/devices/relay_store.h"
#include "store/dns/sql_dns_store.h"
#include "store/duties/sql_duty_store.h"
#include "store/leases/sql_lease_store.h"
#include "store/obstacles/obstacles.h"
#include "store/open/quiet_statements.h"
#include "store/reports/sql_report_store.h"
#include "store/sqlite/sqlite_session.h"

namespace leasehold {
namespace {

struct SqlStores {
    SqlStores(SessionHandle session, Random dice, StoreOptions wanted)
        : random(dice),
          options(std::move(wanted)),
          database(std::move(session), options.deadline) {}

    Random random;
    const StoreOptions options;
    Database database;
    /// For the quiet check, which would otherwise double its cost by asking for admission.
    Database ungated{database.shared(), options.deadline};
    const std::unique_ptr<SqlFailoverGate> gate =
        options.repair ? std::make_unique<SqlFailoverGate>(database, random, options) : nullptr;
    SqlDutyStore duties{database};
    SqlDnsStore dns{database, random};
    SqlEventStore events{database, options.subscribers.get()};
    SqlReportStore reports{database};
    AccountStore accounts{database};
    AuditStore audit{database};
    DeviceStore devices{database};
    OtherServerStore other_servers{database};
    ChangeJournal changes{database};
    RelayStore relays{database};
    SqlLeaseStore leases{database, gate.get(), events, random, options};
};

/// A proxy may leave connections to the old primary open, where all is quiet for ever. The next
/// call through the gate replaces such a connection.
bool may_reach_old_primary(Database& database, const FailoverRepair& repair) {
    const auto ask = [&]() -> Result<bool> {
        const SharedSession& shared = *database.shared();
        return !shared.is_admitted || shared.is_outdated ||
               shared.admission.epoch != repair.epoch();
    };
    return database.in_turn(ask).value_or(true);
}

}  // namespace

bool QuietCheck::is_quiet(Database& database, const FailoverRepair* repair, MonotonicTime now) {
    // Another thread's session may be stuck.
    const std::unique_lock lock(mutex_, std::chrono::milliseconds(50));
    if (!lock) return false;
    if (now < due_) return is_quiet_;
    if (repair != nullptr && may_reach_old_primary(database, *repair)) return false;
    const auto answer = database.run(statements::kQuiet, {});
    const auto number = [&](std::size_t at) { return number_of(answer->rows.at(0).at(at)); };
    is_quiet_ = answer && number(1) + kQuietAfter.us < number(0) && number(2) == 0;
    // An error may concern a table that the callers do not need, so they go on without the check.
    due_ = is_quiet_ ? next_quiet_check(now) : now + (answer ? kQuietAfter : seconds(60));
    return is_quiet_;
}

Stores sql_stores(SessionHandle session, Random random, StoreOptions options,
                  std::shared_ptr<QuietCheck> quiet) {
    const auto all = std::make_shared<SqlStores>(std::move(session), random, std::move(options));
    if (const auto& obstacles = all->options.obstacles) {
        all->database.on_full_disk(std::bind_front(&Obstacles::met_full_disk, obstacles));
    }
    return {{all, &all->leases},
            &all->duties,
            &all->dns,
            &all->events,
            &all->reports,
            all->gate.get(),
            std::bind_front(&QuietCheck::is_quiet, std::move(quiet), std::ref(all->ungated),
                            all->options.repair.get()),
            &all->accounts,
            &all->audit,
            &all->devices,
            &all->other_servers,
            &all->changes,
            &all->relays};
}

Stores absent_stores(std::string why) {
    const SessionHandle never_connected = std::make_unique<SqliteSession>(SqliteSettings());
    never_connected->away = {std::move(why), Error::Kind::Away};
    never_connected->away_until = Session::Deadline::max();
    return sql_stores(never_connected, Random(0));
}

}  // namespace leasehold
