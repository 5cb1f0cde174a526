#include "store/obstacles/lock_search.h"

#include <utility>

#include "store/cells.h"
#include "store/lease_table/lease_statements.h"
#include "store/obstacles/obstacle_statements.h"

namespace leasehold {
namespace {

/// Names the lock's holder if `query` finds it, and otherwise says where to look.
void add_advice(Locks& locks, Session& session, const std::string& query) {
    const auto answer = query.empty() ? SessionResult<Answer>() : session.run_raw(query);
    locks.holder = answer && !answer->rows.empty() ? string_of(answer->rows.front().front()) : "";
    const std::string list =
        session.dialect() == Dialect::Postgres ? "pg_locks" : "SHOW PROCESSLIST";
    locks.text += locks.holder.empty()
                      ? ". Find that session in " + list + ", and end its transaction"
                      : ". End that session's transaction";
}

void describe_locked_table(Locks& locks, Session& session, std::string_view table) {
    if (session.dialect() == Dialect::Sqlite) {
        locks.text =
            "another program has locked the SQLite database, so clients get no answer. End its "
            "transaction";
        return;
    }
    locks.text =
        "another session has locked the table " + std::string(table) + ", so clients get no answer";
    add_advice(locks, session, statements::holder_of_table(session.dialect(), table));
}

}  // namespace

NoLockWaits::NoLockWaits(Session& session) : session_(session) {
    if (session_.dialect() == Dialect::MySql) (void)session_.run_raw(statements::kWaitForNoLock);
}

NoLockWaits::~NoLockWaits() {
    if (session_.dialect() == Dialect::MySql) (void)session_.run_raw(statements::kWaitForLocks);
}

SessionResult<std::set<Ip>> locked_leases(Session& session, const std::set<Ip>& addresses) {
    std::set<Ip> locked;
    if (addresses.empty()) return locked;
    std::vector<Argument> arguments = {Argument::list({})};
    for (const Ip& address : addresses) arguments[0].values.emplace_back(address.bytes());
    return session.run(statements::kHeld, arguments).transform([&](const Answer& answer) {
        for (const Row& row : answer.rows) {
            locked.insert(Ip::from_bytes(bytes_of(row.front())).value());
        }
        return std::move(locked);
    });
}

std::optional<Locks> find_locks(Session& session, const Locks& suspects,
                                std::span<const std::string_view> tables) {
    const NoLockWaits impatient(session);
    Locks found;
    const auto rows = locked_leases(session, suspects.rows);
    if (rows && !rows->empty()) {
        found.rows = *rows;
        const Ip& first = *rows->begin();
        found.text = "another session has locked rows of the table lease, such as that of " +
                     first.text() + ", so their clients cannot get or renew leases";
        add_advice(found, session, statements::holder_of_row(session.dialect(), first));
    }
    if (!suspects.on_tables && rows) tables = {};
    for (const std::string_view table : tables) {
        const auto done = session.run_raw(statements::write_nothing_to(table));
        if (done || done.error().cause != SessionError::Cause::Lock) continue;
        found.on_tables = true;
        describe_locked_table(found, session, table);
        break;
    }
    if (!session.connected()) return std::nullopt;
    return found;
}

}  // namespace leasehold
