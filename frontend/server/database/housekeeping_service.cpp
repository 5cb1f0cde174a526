#include "server/database/housekeeping_service.h"

#include <utility>

#include "domain/settings/process_settings.h"
#include "server/runtime/clock.h"

namespace leasehold {

HousekeepingService::HousekeepingService(ReconnectingStore store, std::vector<ServedFamily> served,
                                         SharedValue<LeaseCounts>& counts,
                                         std::function<void()> gave_up, const Log& log)
    : work_(std::move(store), std::move(served), counts, log), gave_up_(std::move(gave_up)) {}

Result<Switch> HousekeepingService::prepare(const Configs& wanted, const Configs&) {
    return Switch{[this, history = wanted.process->lease_history] { work_.keep_history(history); }};
}

void HousekeepingService::start() {
    const auto tick = [this] {
        work_.tick(monotonic_now());
        if (work_.gave_up()) gave_up_();
        return work_.pause();
    };
    thread_.emplace(tick, [this] { work_.leave(); });
}

}  // namespace leasehold
