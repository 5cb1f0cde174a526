#pragma once
// Runs Housekeeping on a thread of its own. ReportWriter and StoredReservationReader share a second
// thread, because their slow calls must not delay the repair's beat.

#include <functional>
#include <optional>

#include "server/database/housekeeping.h"
#include "server/database/report_writer.h"
#include "server/runtime/service.h"
#include "threads/loop_thread.h"

namespace leasehold {

class HousekeepingService final : public Service {
  public:
    /// Reports are written through `for_reports`. The housekeeping thread calls `gave_up` once
    /// `store` has used up its tries to reconnect.
    HousekeepingService(ReconnectingStore store, Stores for_reports,
                        std::vector<ServedFamily> served, SharedValue<LeaseCounts>& counts,
                        std::function<void()> gave_up, const Log& log);

    Result<Switch> prepare(const Configs& wanted, const Configs& in_use) override;
    void start() override;
    void report(FrontendStatus& status) override;
    bool stop(Duration patience) override;

    /// Adds work for the second thread, which returns the wait until it is due again. Call it
    /// before start().
    void on_reports_tick(std::function<Duration()> work) { more_work_ = std::move(work); }

    // These are thread-safe.
    const SharedReservations& stored_reservations() { return work_.stored_reservations(); }
    bool connected() const { return work_.connected(); }
    void fill_again() { work_.fill_again(); }

  private:
    /// One turn of the second thread. Returns the wait until the next.
    Duration tick_reports();

    const std::vector<ServedFamily> served_;
    Housekeeping work_;
    const std::function<void()> gave_up_;
    std::vector<DatabaseConfig> hosts_databases_;  ///< only a restart changes them
    std::optional<StoredReservationReader> reader_;
    MonotonicTime read_due_;
    const Stores for_reports_;
    const SharedValue<LeaseCounts>& counts_;
    ReportWriter reports_;
    std::function<Duration()> more_work_;
    MonotonicTime last_well_ = MonotonicTime::never();  ///< when report() last found no fault
    std::optional<TickThread> thread_, reports_thread_;
};

}  // namespace leasehold
