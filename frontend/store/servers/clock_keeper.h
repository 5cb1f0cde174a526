#pragma once
// Writes the record of the database's clock, and accepts a jump that is confirmed or has become
// plausible. Before the time steps forward, it extends the live leases, because their clients have
// seen no jump. Belongs to one thread; calls block.

#include <memory>
#include <optional>

#include "store/servers/steady_time.h"
#include "store/sql/database.h"

namespace leasehold {

class ClockKeeper {
  public:
    /// A jump of up to SteadyTime::kPlausibleMax is accepted when it has lasted this long.
    static constexpr Duration kSteadyFor = seconds(600);

    ClockKeeper(SessionHandle session, std::shared_ptr<SteadyTime> time);

    /// Call it about twice a second. A step that fails is repeated.
    Result<void> tick();

  private:
    /// Two walks through the leases: one before the time steps, and one after it, for the leases
    /// that were written meanwhile.
    struct Extension {
        Duration jump;
        DatabaseTime live_at;  ///< the time before the step, when the first walk began
        MonotonicTime began, due;
        Bytes after = {};
        bool has_stepped = false;
    };

    Result<void> look(MonotonicTime now);
    Result<void> extend(Extension& extension, MonotonicTime now);
    Result<void> write_record();

    Database database_;
    const std::shared_ptr<SteadyTime> time_;
    Duration correction_;  ///< at the last look
    MonotonicTime corrected_since_, due_;
    std::optional<Extension> extension_;
};

}  // namespace leasehold
