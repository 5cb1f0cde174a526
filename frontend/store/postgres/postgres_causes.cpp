#include "store/postgres/postgres_causes.h"

#include "store/obstacles/obstacle_statements.h"

namespace leasehold {
namespace {

// The codes are those of the manual's appendix A.
constexpr const char* kUnknownStatement = "26000";
constexpr const char* kDuplicateStatement = "42P05";
constexpr const char* kUndefinedTable = "42P01";
constexpr const char* kLockNotAvailable = "55P03";
constexpr const char* kDeadlockDetected = "40P01";
constexpr const char* kDiskFull = "53100";

}  // namespace

PostgresResult prepare_in_own_schema(PostgresConnection& server, const std::string& name,
                                     const std::string& sql) {
    try {
        return server.prepare(name, sql);
    } catch (const pqxx::sql_error& error) {
        if (error.sqlstate() != kUndefinedTable) throw;
        const bool has_failed = PQtransactionStatus(&server.raw()) == PQTRANS_INERROR;
        const auto path = server.run(
            std::string(has_failed ? statements::kSearchPathAnew : statements::kSearchPath));
        if (PQntuples(path.get()) == 1 &&
            PQgetvalue(path.get(), 0, 0) == std::string_view("leasehold"))
            throw;
        throw_lost_by_pooler("the server has lost this session's search_path");
    }
}

void throw_lost_by_pooler(const std::string& what) {
    throw pqxx::sql_error(what, "", kUnknownStatement);
}

SessionError with_cause(SessionError error, const std::exception& thrown) {
    const auto* from_server = dynamic_cast<const pqxx::sql_error*>(&thrown);
    if (from_server == nullptr) return error;
    const std::string code(from_server->sqlstate());
    if (code == kLockNotAvailable) error.cause = SessionError::Cause::Lock;
    if (code == kDeadlockDetected) error.cause = SessionError::Cause::Deadlock;
    if (code == kDiskFull) error.cause = SessionError::Cause::FullDisk;
    if (code == kUnknownStatement || code == kDuplicateStatement) {
        error.cause = SessionError::Cause::Pooler;
        error.message +=
            "; a pooler in transaction mode causes this. Connect to the server directly, or by a "
            "pooler that keeps sessions, such as PgBouncer with pool_mode = session";
    }
    return error;
}

}  // namespace leasehold
