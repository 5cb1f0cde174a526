#include "store/obstacles/obstacle_statements.h"

namespace leasehold::statements {
namespace {

// Every user may read these columns of other users' sessions.
constexpr const char* kNamePostgresSession =
    "SELECT concat('it is process ', pid, ' of the user ', usename, "
    "', running ' || nullif(application_name, '')) FROM pg_stat_activity WHERE ";

// InnoDB names a lock's holder only while another session waits for it.
constexpr const char* kNameOldestMySqlLocker =
    "SELECT CONCAT('the oldest transaction with locks is that of connection ', "
    "trx_mysql_thread_id) FROM information_schema.innodb_trx "
    "WHERE trx_lock_structs > 0 ORDER BY trx_started LIMIT 1";

}  // namespace

std::string write_nothing_to(std::string_view table) {
    return "DELETE FROM " + std::string(table) + " WHERE 1 = 0";
}

std::string holder_of_row(Dialect dialect, const Ip& address) {
    if (dialect != Dialect::Postgres) {
        return dialect == Dialect::MySql ? kNameOldestMySqlLocker : "";
    }
    return std::string(kNamePostgresSession) +
           "backend_xid = (SELECT xmax FROM lease WHERE address = decode('" +
           to_hex(address.bytes()) + "', 'hex')) LIMIT 1";
}

// A lock that is not granted yet keeps writers out too.
std::string holder_of_table(Dialect dialect, std::string_view table) {
    if (dialect != Dialect::Postgres) return "";
    return std::string(kNamePostgresSession) +
           "pid = (SELECT pid FROM pg_locks WHERE relation = '" + std::string(table) +
           "'::regclass AND database = (SELECT oid FROM pg_database WHERE datname = "
           "current_database()) AND mode IN ('ShareLock', 'ShareRowExclusiveLock', "
           "'ExclusiveLock', 'AccessExclusiveLock') ORDER BY granted DESC LIMIT 1)";
}

}  // namespace leasehold::statements
