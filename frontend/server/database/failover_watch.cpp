#include "server/database/failover_watch.h"

#include "control/controlled_frontend.h"

namespace leasehold {

std::shared_ptr<FailoverRepair> make_failover_repair(const DatabaseConfig& database,
                                                     const std::string& frontend, Random random,
                                                     const Log& log) {
    if (database.type != DatabaseType::Postgres && database.type != DatabaseType::MySql) {
        return nullptr;
    }
    const auto write = [&log](RepairNote note, const std::string& text) {
        switch (note) {
            case RepairNote::Noticed:
                return log.warn(LogTopic::Database, "LEASEHOLD_FAILOVER_NOTICED", text);
            case RepairNote::Repaired:
                return log.info(LogTopic::Database, "LEASEHOLD_FAILOVER_REPAIRED", text);
            case RepairNote::Conflict:
                return log.error(LogTopic::Database, "LEASEHOLD_FAILOVER_CONFLICT", text);
            case RepairNote::Incomplete:
                return log.error(LogTopic::Database, "LEASEHOLD_FAILOVER_INCOMPLETE", text);
            case RepairNote::Unavailable:
                return log.warn(LogTopic::Database, "LEASEHOLD_FAILOVER_UNPROTECTED", text);
        }
    };
    return std::make_shared<FailoverRepair>(frontend, random, write);
}

void FailoverWatch::report(FrontendStatus& status) {
    if (repair_ != nullptr) status.failover = repair_->status();
}

}  // namespace leasehold
