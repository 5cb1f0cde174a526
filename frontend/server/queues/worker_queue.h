#pragma once
// The queue that feeds a frontend's workers. A free worker takes a batch when Gathering says so, so
// that messages that arrive together share their database calls. Thread-safe.

#include <array>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "server/queues/gathering.h"
#include "server/queues/lanes.h"

namespace leasehold {

class WorkerQueue {
  public:
    /// The arguments after `workers` are those of Lanes.
    WorkerQueue(unsigned workers, std::size_t lane_size, std::size_t backlog_bytes = 0)
        : lanes_(lane_size, backlog_bytes), workers_(workers) {}

    /// Queues the datagrams, and returns those that were dropped (Lanes::push).
    std::vector<Queued> push(std::vector<Queued> queued);

    /// For a worker with a database session: blocks until a batch is due. The batch is empty once
    /// the queue is finished, or if it only has dropped datagrams to report.
    Batch take();
    /// For a worker without a session: takes a batch only if no worker has one. Also returns,
    /// perhaps with an empty batch, at `until`, or when `called` is true after wake_disconnected().
    Batch take_without_session(MonotonicTime until, const std::function<bool()>& called);
    /// The batch was answered or dropped. `all_pools_exhausted`: none of its clients could get an
    /// address.
    void done(const Batch& batch, bool all_pools_exhausted);

    /// Reports that a worker has gained or lost its session.
    void connected(bool has_session);
    /// Since when work has been pending without any batch being completed, by awake_now(). Returns
    /// nothing if there is no work.
    std::optional<MonotonicTime> waiting_since() const;
    /// The longest time since the last call that a datagram has spent in its socket, or queued and
    /// in progress. Waits that still last count too, but those for pings and hooks do not.
    Duration take_longest_wait();
    /// The number of datagrams that wait; nullopt if no worker has a session.
    std::optional<std::size_t> load() const;
    bool any_connected() const;
    bool all_connected() const;
    /// The queue length that arriving datagrams found, averaged over about the last 10, 100 and
    /// 1000.
    std::array<double, 3> averages() const;
    /// Wakes the workers that have no session.
    void wake_disconnected();

    /// Announces that no more datagrams will come. Those in the lanes are still served.
    void finish();
    bool finished() const;
    /// Each worker calls this as its thread ends.
    void worker_ended();
    /// Waits for all workers to end. Returns false if one still runs at the deadline.
    bool ended_by(MonotonicTime deadline) const;

  private:
    bool drained() const { return finishing_ && lanes_.empty(); }
    Batch pick(MonotonicTime now);
    /// True if the workers may pause for a reader that is behind (Gathering::read).
    bool may_yield() const;
    void update_averages();
    void wait_until(std::unique_lock<std::mutex>& lock, MonotonicTime until);

    mutable std::mutex mutex_;
    std::condition_variable work_, disconnected_;
    mutable std::condition_variable ended_;
    Lanes lanes_;
    Gathering gathering_;
    std::array<double, 3> averages_{};
    unsigned under_way_ = 0;  ///< batches
    std::optional<MonotonicTime> waiting_since_;
    Duration longest_wait_;  ///< of those that have ended since take_longest_wait()
    unsigned workers_, connected_ = 0, ended_count_ = 0;
    /// Every queued datagram belongs to a client that has another in progress.
    bool stuck_ = false;
    bool finishing_ = false;
    /// When the next waiting worker wakes by its own timeout.
    MonotonicTime next_wakeup_ = MonotonicTime::never();
};

}  // namespace leasehold
