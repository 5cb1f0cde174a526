#pragma once
// Background work on the lease table: fills and refreshes the PoolViews, and reclaims expired rows.
// It has its own database session, on which it also watches for failovers. If it stalls, the
// workers' sessions notice failovers instead, and no promise is broken.

#include <atomic>
#include <optional>
#include <vector>

#include "server/database/lease_checker.h"
#include "server/database/reconnecting_store.h"
#include "server/database/reserved_counter.h"
#include "server/database/served_family.h"
#include "server/database/shared_reservations.h"
#include "server/runtime/shared_value.h"
#include "store/lease_store.h"

namespace leasehold {

/// Rows of the slow rescan in one round of 3 s: a million rows in ten minutes.
inline constexpr std::size_t kRescanRows = 5000;

/// How often tick() is called.
inline constexpr Duration kHousekeepingTick = milliseconds(500);
/// How often while a failover is being repaired.
inline constexpr Duration kRepairTick = milliseconds(50);
/// How often while the search table and the counts are behind. The extra ticks do nothing else.
inline constexpr Duration kCatchUpTick = milliseconds(10);

/// Runs on the caller's thread, and takes the time from the caller.
class Housekeeping {
  public:
    /// `served` is not empty. `counts` receives the lease counts, and must outlive this object.
    Housekeeping(ReconnectingStore store, std::vector<ServedFamily> served,
                 SharedValue<LeaseCounts>& counts, const Log& log);

    /// Does the work that is due at `now`. It reads the whole lease table once. Then, every few
    /// seconds, it reads the changes and rescans a part of the table, whatever pools are
    /// configured. It also reclaims and counts leases, and deletes old history. A step that fails
    /// is retried when it is next due.
    void tick(MonotonicTime now);
    /// The wait until the next tick.
    Duration pause() const;
    /// To be called after the last tick, when the frontend acknowledges no more leases.
    void leave();

    /// Schedules a reread of the table, after PoolView::serve() has cleared a view. Thread-safe.
    void fill_again() { fill_wanted_ = true; }
    /// Sets how long the lease history is kept. Until then none is deleted. Thread-safe.
    void keep_history(const HistoryConfig& history) {
        retention_s_ = history.enabled ? history.retention_s : 0;
    }
    /// Where the reservations of the hosts databases are published. Thread-safe.
    SharedReservations& stored_reservations() { return stored_reservations_; }
    /// Thread-safe.
    bool connected() const { return connected_; }
    /// ReconnectingStore::gave_up() as of the last tick. Thread-safe.
    bool gave_up() const { return gave_up_; }

  private:
    /// A kind of lease, and the view that tracks it.
    struct Kept {
        LeaseKind kind;
        const ConfigHolder* config;
        SharedPoolView* view;

        /// Selects the rows that the view needs; nullopt if it needs none.
        std::optional<LeaseFilter> filter() const;
    };

    void look_after(MonotonicTime now);
    Result<void> fill(MonotonicTime now);
    /// Returns how many rows there are.
    Result<std::size_t> fill(const Kept& kept);
    Result<void> refresh();
    bool are_changes_missed() const;
    /// Whether the database's clock was set back since fill(), which must then run again.
    bool was_set_back() const;
    Result<void> rescan();
    Result<void> reclaim();
    Result<void> forget();
    void forget_slots();
    Result<void> count();

    ReconnectingStore store_;
    const std::vector<ServedFamily> served_;
    std::vector<SharedPoolView*> views_;
    std::vector<Kept> kept_;
    std::vector<LeaseChecker> checkers_;
    SharedValue<LeaseCounts>& told_counts_;
    LeaseCounts counts_;
    SharedReservations stored_reservations_;
    ReservedCounter reserved_;
    bool told_trouble_ = false;  ///< the last log line about counts_ was a warning
    const Log& log_;
    std::atomic<bool> connected_ = true, gave_up_ = false, fill_wanted_ = false;
    std::atomic<std::uint32_t> retention_s_ = 0;  ///< 0: delete no history
    bool filled_ = false, is_barred_ = false, count_is_behind_ = false;
    Epoch epoch_ = 0;
    unsigned setbacks_ = 0;  ///< of all views, when they were filled
    Mark mark_, settled_;
    std::optional<Mark> unread_;  ///< where refresh() stopped, if it left changes unread
    unsigned turn_ = 0;
    std::size_t unsettled_rows_ = 0;  ///< that refresh() has read since `settled_`
    MonotonicTime full_tick_due_, forget_slots_due_;
    std::size_t rescanned_ = 0;          ///< an index of kept_
    std::optional<Ip> rescanned_up_to_;  ///< nullopt at the start of each kind
    MonotonicTime refresh_due_, reclaim_due_, forget_due_, count_due_, fill_again_due_;
};

}  // namespace leasehold
