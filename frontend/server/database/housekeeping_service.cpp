#include "server/database/housekeeping_service.h"

#include <algorithm>
#include <utility>

#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"

namespace leasehold {

HousekeepingService::HousekeepingService(ReconnectingStore store, std::vector<ServedFamily> served,
                                         SharedValue<LeaseCounts>& counts,
                                         std::function<void()> gave_up, const Log& log)
    : served_(std::move(served)),
      work_(std::move(store), served_, counts, log),
      gave_up_(std::move(gave_up)) {}

Result<Switch> HousekeepingService::prepare(const Configs& wanted, const Configs&) {
    return Switch{[this, process = wanted.process] {
        work_.keep_history(process->lease_history);
        hosts_databases_ = process->hosts_databases;
    }};
}

void HousekeepingService::start() {
    const auto tick = [this] {
        work_.tick(monotonic_now());
        if (work_.gave_up()) gave_up_();
        return work_.pause();
    };
    thread_.emplace("housekeeping", tick, [this] { work_.leave(); });
    if (hosts_databases_.empty()) return;
    reader_.emplace(hosts_databases_, served_, work_.stored_reservations());
    reader_thread_.emplace("reservations", [this] { return reader_->tick(monotonic_now()); });
}

bool HousekeepingService::stop(Duration patience) {
    const MonotonicTime deadline = monotonic_now() + patience;
    if (reader_thread_) reader_thread_->stop({});
    if (thread_ && !thread_->stop(patience)) return false;
    return !reader_thread_ ||
           reader_thread_->stop(std::max(deadline - monotonic_now(), Duration{}));
}

}  // namespace leasehold
