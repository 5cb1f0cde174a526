#pragma once
// Notices jumps of the database's clock, by comparing it with the host's monotonic clock and with
// the record that all frontends keep in the database. After a jump the sessions subtract a
// correction from every reading, so that time goes on evenly for leases. Thread-safe.

#include <functional>
#include <mutex>
#include <optional>
#include <string>

#include "base/clock_offset.h"

namespace leasehold {

/// The last time that a frontend has vouched for.
struct ClockRecord {
    DatabaseTime time;  ///< corrected
    Duration correction;
    /// The writer's host, so that a later process there knows how much time has passed.
    std::string boot_id;
    MonotonicTime uptime;
};

/// The answer to one query, which ran from `asked` to `answered`.
struct ClockReading {
    DatabaseTime raw;  ///< not corrected
    MonotonicTime asked, answered;
    std::optional<ClockRecord> record = std::nullopt;
    /// Somebody has lately confirmed that the clock is right.
    bool is_confirmed = false;

    /// Takes in the last heartbeat of a frontend before 0.5, which goes by the raw clock and writes
    /// no record. All frontends must go by one time, so one that runs confirms the clock. A record
    /// that it has outlived gives way to the heartbeat.
    void add_raw_beat(DatabaseTime beat);
};

class SteadyTime {
  public:
    /// A smaller step is no jump.
    static constexpr Duration kTolerance = seconds(10);
    /// The longest gap that a starting frontend takes for downtime if it cannot measure it, and the
    /// largest jump that needs no confirmation.
    static constexpr Duration kPlausibleMax = seconds(std::int64_t{7} * 86'400);
    /// How often the record is written.
    static constexpr Duration kRecordPeriod = seconds(30);

    /// `boot_id` names the origin of `now`; it may be empty. `now` must count a suspension too.
    SteadyTime(std::string boot_id, std::function<MonotonicTime()> now);

    MonotonicTime now() const { return now_(); }
    void learn(const ClockReading& reading);
    /// Whether the corrected time `said`, from a query that began at `asked` and has just ended, is
    /// the expected one.
    bool expects(DatabaseTime said, MonotonicTime asked) const;
    /// Ends the correction, if it still is `correction`.
    void accept(Duration correction);

    /// How far the database's clock is ahead. nullopt before the first reading.
    std::optional<Duration> correction() const;
    /// False during a correction, and while leases are extended after one.
    bool allows_deleting() const;
    /// The record for this moment. Only after a reading.
    ClockRecord record() const;

  private:
    const std::string boot_id_;
    const std::function<MonotonicTime()> now_;

    mutable std::mutex mutex_;
    std::optional<ClockOffset> offset_;  ///< of the corrected time
    Duration correction_;
    MonotonicTime learnt_at_, deletes_from_;
};

}  // namespace leasehold
