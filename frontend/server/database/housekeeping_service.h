#pragma once
// Runs Housekeeping on a thread of its own.

#include <functional>
#include <optional>

#include "server/database/housekeeping.h"
#include "server/runtime/service.h"
#include "server/runtime/tick_thread.h"

namespace leasehold {

class HousekeepingService final : public Service {
  public:
    /// `gave_up` is called on that thread once the store has used up its tries to reconnect.
    HousekeepingService(ReconnectingStore store, std::vector<ServedFamily> served,
                        SharedValue<LeaseCounts>& counts, std::function<void()> gave_up,
                        const Log& log);

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    bool stop(Duration patience) override { return !thread_ || thread_->stop(patience); }

    // Both are thread-safe.
    bool connected() const { return work_.connected(); }
    void fill_again() { work_.fill_again(); }

  private:
    Housekeeping work_;
    const std::function<void()> gave_up_;
    std::optional<TickThread> thread_;
};

}  // namespace leasehold
