#pragma once
// What waits for the workers of a frontend, and who of them takes it: whoever is free, as much as
// it may, so that what came in together goes to the database together.
// Thread-safe.

#include <array>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "server/packets/gathering.h"
#include "server/packets/lanes.h"

namespace leasehold {

class WorkerQueue {
  public:
    WorkerQueue(unsigned workers, std::size_t lane_size) : lanes_(lane_size), workers_(workers) {}

    /// Queues them. Returns what had to go for them.
    std::vector<Queued> push(std::vector<Queued> queued);

    /// A worker that has a session takes what waits, and waits for it. Empty: nothing comes any
    /// more.
    Batch take();
    /// A worker without: it takes only what nobody with a session can. Empty, too, when `until` has
    /// come, or `called` after look().
    Batch take_without_session(MonotonicTime until, const std::function<bool()>& called);
    /// It has been answered, or given up. `all_pools_exhausted`: there was no address for anybody
    /// in it.
    void done(const Batch& batch, bool all_pools_exhausted);

    /// A worker gets or loses its session.
    void connected(bool now);
    /// Since when something waits, or is under way, and nothing is finished (awake_now()); nothing:
    /// all is answered.
    std::optional<MonotonicTime> waiting_since() const;
    bool any_connected() const;
    bool all_connected() const;
    /// How many waited when one came, on average of the last 10, 100 and 1000.
    std::array<double, 3> averages() const;
    /// Wakes those without a session.
    void look();

    /// No more datagrams come: what waits is served.
    void finish();
    bool finished() const;
    /// A worker has ended.
    void end();
    /// Waits until all have, or until then. False: one still serves.
    bool ended_by(MonotonicTime deadline) const;

  private:
    bool over() const { return finishing_ && lanes_.empty(); }
    Batch pick(MonotonicTime now);
    void count_waiting();
    void watch(std::unique_lock<std::mutex>& lock, MonotonicTime until);

    mutable std::mutex mutex_;
    std::condition_variable work_, mending_;
    mutable std::condition_variable ended_;
    Lanes lanes_;
    Gathering gathering_;
    std::array<double, 3> averages_{};
    unsigned under_way_ = 0;  ///< batches
    std::optional<MonotonicTime> waiting_since_;
    unsigned workers_, connected_ = 0, ended_count_ = 0;
    /// All that waits is of clients that have something under way.
    bool stuck_ = false;
    bool finishing_ = false;
    /// When a worker that waits looks up by itself.
    MonotonicTime watched_until_ = MonotonicTime::never();
};

}  // namespace leasehold
