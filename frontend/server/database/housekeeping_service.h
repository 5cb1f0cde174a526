#pragma once
// Runs Housekeeping on a thread of its own, and with hosts databases a StoredReservationReader on
// another.

#include <functional>
#include <optional>

#include "server/database/housekeeping.h"
#include "server/runtime/service.h"
#include "threads/loop_thread.h"

namespace leasehold {

class HousekeepingService final : public Service {
  public:
    /// `gave_up` is called on that thread once the store has used up its tries to reconnect.
    HousekeepingService(ReconnectingStore store, std::vector<ServedFamily> served,
                        SharedValue<LeaseCounts>& counts, std::function<void()> gave_up,
                        const Log& log);

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    bool stop(Duration patience) override;

    // Both are thread-safe.
    bool connected() const { return work_.connected(); }
    void fill_again() { work_.fill_again(); }

  private:
    const std::vector<ServedFamily> served_;
    Housekeeping work_;
    const std::function<void()> gave_up_;
    std::vector<DatabaseConfig> hosts_databases_;  ///< only a restart changes them
    std::optional<StoredReservationReader> reader_;
    std::optional<TickThread> thread_, reader_thread_;
};

}  // namespace leasehold
