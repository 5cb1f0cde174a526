#include "server/command_stores.h"

#include <utility>

#include "domain/settings/process_settings.h"
#include "server/control/lease_file_writer.h"
#include "server/observer/journal.h"
#include "server/runtime/clock.h"
#include "server/startup.h"
#include "store/open/session_factory.h"

namespace leasehold {

CommandStores::CommandStores(std::function<Configs()> configs, std::function<Stores()> stores,
                             const SharedValue<LeaseCounts>& counts, const Log& log)
    : configs_(std::move(configs)), counts_(counts), log_(log), thread_(std::move(stores)) {}

bool CommandStores::post(std::function<void(StoreAccess&)> job) {
    return thread_.post([this, run = std::move(job)](const Stores& stores) {
        StoreAccess access{stores, *this};
        run(access);
    });
}

std::vector<HostTable*> CommandStores::host_tables() {
    if (host_tables_.empty()) {
        for (const DatabaseConfig& database : configs_().process->hosts_databases) {
            auto session = session_for(database, SessionPurpose::commands());
            if (session) host_tables_.emplace_back(std::move(*session), database.readonly);
        }
    }
    std::vector<HostTable*> tables;
    tables.reserve(host_tables_.size());
    for (HostTable& table : host_tables_) tables.push_back(&table);
    return tables;
}

Result<std::string> CommandStores::write_leases(const LeaseFile& file) {
    return replace_lease_file(file, *configs_().process, environment);
}

std::vector<SharedLine> CommandStores::own_lines(const LineQuery& query) {
    return log_.journal().latest(query, monotonic_now(), DatabaseTime{wall_now().us});
}

std::string CommandStores::own_lines_error() { return log_.journal().write_error(); }

}  // namespace leasehold
