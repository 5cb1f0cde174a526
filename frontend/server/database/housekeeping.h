#pragma once
// What is done beside answering: the PoolViews are filled at start and kept fresh, expired rows are
// reclaimed. A session of its own; nothing that it does is needed for correctness.

#include <atomic>
#include <optional>
#include <vector>

#include "server/database/lease_checker.h"
#include "server/database/reconnecting_store.h"
#include "server/database/served_family.h"
#include "server/runtime/shared_value.h"
#include "store/lease_store.h"

namespace leasehold {

/// Rows of the slow rescan in one round of 3 s: a million rows in ten minutes.
inline constexpr std::size_t kRescanRows = 5000;

/// How often tick() is called.
inline constexpr Duration kHousekeepingTick = milliseconds(500);

/// On the caller's thread and clock.
class Housekeeping {
  public:
    /// `served`: one family at least. `counts`, which outlives this, gets what the database counts.
    Housekeeping(ReconnectingStore store, std::vector<ServedFamily> served,
                 SharedValue<LeaseCounts>& counts, const Log& log);

    /// Does what is due at `now` (monotonic): reads the lease table once, then, every few seconds,
    /// what changed since and a part of the table again, whatever pools are configured; and
    /// reclaims, counts, and forgets the history of long ago. An error of the store waits for its
    /// next try.
    void tick(MonotonicTime now);

    /// A view has forgotten what it knew (PoolView::serve): the table is read again. Thread-safe.
    void fill_again() { fill_wanted_ = true; }
    /// Sets how long the lease history is kept. Until then none is deleted. Thread-safe.
    void keep_history(const HistoryConfig& history) {
        retention_s_ = history.enabled ? history.retention_s : 0;
    }
    /// Thread-safe.
    bool connected() const { return connected_; }
    /// Its store gave up (ReconnectingStore). Thread-safe.
    bool gave_up() const { return gave_up_; }

  private:
    /// Rows of one kind, and the view that is told of them.
    struct Kept {
        LeaseKind kind;
        const ConfigHolder* config;
        SharedPoolView* view;

        /// Which rows the view wants to know; nothing: none.
        std::optional<LeaseFilter> filter() const;
    };

    void look_after(MonotonicTime now);
    Result<void> fill(MonotonicTime now);
    /// Returns how many rows there are.
    Result<std::size_t> fill(const Kept& kept);
    Result<void> refresh();
    /// Was the database's clock set back since the table was read? Then it is read again.
    bool was_set_back() const;
    Result<void> rescan();
    Result<void> reclaim();
    Result<void> forget();
    Result<void> count();

    ReconnectingStore store_;
    const std::vector<ServedFamily> served_;
    std::vector<SharedPoolView*> views_;
    std::vector<Kept> kept_;
    std::vector<LeaseChecker> checkers_;
    SharedValue<LeaseCounts>& told_counts_;
    LeaseCounts counts_;
    bool told_trouble_ = false;  ///< the last that the log says of counts_
    const Log& log_;
    std::atomic<bool> connected_ = true, gave_up_ = false, fill_wanted_ = false;
    std::atomic<std::uint32_t> retention_s_ = 0;  ///< 0: delete no history
    bool filled_ = false;
    unsigned setbacks_ = 0;  ///< of all views, when they were filled
    Mark mark_, settled_;
    unsigned turn_ = 0;
    std::size_t rescanned_ = 0;          ///< an index of kept_
    std::optional<Ip> rescanned_up_to_;  ///< nothing: the rescan of that kind starts anew
    MonotonicTime refresh_due_, reclaim_due_, forget_due_, count_due_, fill_again_due_;
};

}  // namespace leasehold
