#pragma once
// A thread that calls a function repeatedly until it is stopped, as for housekeeping and the
// registration.

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

#include "base/time.h"

namespace leasehold {

class TickThread {
  public:
    /// `tick` returns the wait until its next call. `at_end` runs after the last tick.
    explicit TickThread(std::function<Duration()> tick, std::function<void()> at_end = {});
    /// Ticks at once, or as soon as the tick that runs is over. Thread-safe.
    void wake();
    /// Asks the thread to end after the current tick. Returns false if it still runs after
    /// `patience`.
    bool stop(Duration patience);
    /// Like stop(), but waits until the thread has ended.
    void join();
    ~TickThread() { join(); }

  private:
    void run();

    std::function<Duration()> tick_;
    std::function<void()> at_end_;
    std::mutex mutex_;
    std::condition_variable changed_;
    bool stopping_ = false;
    bool woken_ = false;
    bool ended_ = false;
    std::thread thread_;
};

}  // namespace leasehold
