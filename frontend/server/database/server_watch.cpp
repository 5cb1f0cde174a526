#include "server/database/server_watch.h"

#include <utility>

#include "control/controlled_frontend.h"
#include "store/open/session_factory.h"
#include "store/servers/choosing_session.h"

namespace leasehold {
namespace {

constexpr Duration kInspectionPeriod = seconds(3);

std::vector<DatabaseConfig> databases_of(const ProcessSettings& process) {
    std::vector<DatabaseConfig> all = process.hosts_databases;
    if (process.config_control) all.push_back(process.config_control->database);
    all.push_back(process.lease_database);
    return all;
}

}  // namespace

std::vector<std::shared_ptr<SharedDatabase>> share_databases(const ProcessSettings& process,
                                                             const std::string& frontend) {
    std::vector<std::shared_ptr<SharedDatabase>> all;
    for (const DatabaseConfig& each : databases_of(process))
        all.push_back(share_database(each, frontend));
    return all;
}

ServerWatch::ServerWatch(DatabaseConfig lease_database, const Log& log)
    : database_(std::move(lease_database)), shared_(find_shared_database(database_)) {
    shared_->choice().set_listener([&log](const std::string& server, bool is_refused) {
        if (is_refused) {
            return log.error(LogTopic::Database, "LEASEHOLD_DB_REPLACED", refusal_of(server));
        }
        log.info(LogTopic::Database, "LEASEHOLD_DB_REPLACED_ENDED",
                 "the database server at " + server +
                     " is no longer refused: it is away, takes no writes, or has been accepted");
    });
}

ServerWatch::~ServerWatch() { shared_->choice().set_listener(nullptr); }

Result<Switch> ServerWatch::prepare(const Configs& wanted, const Configs& /*in_use*/) {
    return Switch{[databases = databases_of(*wanted.process)] {
        for (const DatabaseConfig& each : databases) find_shared_database(each)->configure(each);
    }};
}

void ServerWatch::start() {
    const bool has_servers =
        database_.type == DatabaseType::Postgres || database_.type == DatabaseType::MySql;
    if (!has_servers || has_one_server(database_)) return;
    thread_.emplace("server watch", [this] {
        inspect_servers(database_);
        return kInspectionPeriod;
    });
}

void ServerWatch::report(FrontendStatus& status) {
    status.impair(TroublePart::Failover, shared_->choice().second_primaries());
}

bool ServerWatch::stop(Duration patience) { return !thread_ || thread_->stop(patience); }

}  // namespace leasehold
