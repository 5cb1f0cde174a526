#pragma once
// A thread with its own lease store, for work that must not delay DHCP: control commands and lease
// queries. It runs jobs one at a time, in order. Thread-safe.

#include <deque>
#include <functional>
#include <mutex>
#include <string>

#include "server/database/reconnecting_store.h"
#include "threads/loop_thread.h"

namespace leasehold {

class StoreThread {
  public:
    using Job = std::function<void(LeaseStore&)>;
    /// The length of the queue: one job for each connection of the control server.
    static constexpr std::size_t kWaitingMax = 64;

    /// The first job opens the database session. `owner` names it in the log, such as "commands".
    StoreThread(OpenStore open, std::string owner, const Log& log);

    /// Queues the job. Returns false if the queue is full or the thread is stopping. While the
    /// database is unreachable, the job still runs, and its calls to the store fail with the
    /// reason.
    bool post(Job job);
    /// Refuses further jobs. Returns false if the queued ones are not done within `patience`.
    bool stop(Duration patience) { return thread_.stop(patience); }
    /// Like stop(), but waits until the thread has ended.
    void join() { thread_.join(); }

  private:
    struct Posted {
        Job job;
        MonotonicTime at;
    };
    void run();
    void serve(const Posted& posted);

    ReconnectingStore store_;  ///< only thread_ uses this and failed_
    MonotonicTime failed_;     ///< when a job last ended without a session
    std::mutex mutex_;
    std::deque<Posted> waiting_;
    LoopThread thread_;
};

}  // namespace leasehold
