#include "server/command_stores.h"

#include <utility>

#include "domain/settings/process_settings.h"
#include "server/control/lease_file_writer.h"
#include "server/observer/journal.h"
#include "server/runtime/clock.h"
#include "server/startup.h"
#include "store/open/session_factory.h"

namespace leasehold {

CommandStores::CommandStores(std::string frontend, std::function<Configs()> configs,
                             const std::function<ControlStores()>& stores,
                             const SharedValue<LeaseCounts>& counts, const Log& log)
    : configs_(std::move(configs)),
      counts_(counts),
      log_(log),
      authenticator_([stores] { return stores().account_reads; },
                     [stores] { return stores().session_writes; }),
      audit_(
          std::move(frontend),
          [this](StoreThread::Job job) { return thread_.post(std::move(job)); }, log),
      thread_([stores] { return stores().commands; }) {}

bool CommandStores::stop(Duration patience) {
    const MonotonicTime deadline = monotonic_now() + patience;
    audit_.stop();
    const bool has_stopped = thread_.stop(deadline - monotonic_now());
    return authenticator_.stop(deadline - monotonic_now()) && has_stopped;
}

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
