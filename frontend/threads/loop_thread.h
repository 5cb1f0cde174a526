#pragma once
// A thread that works, waits for a time or for descriptors, and works again until it is stopped.
// Other threads can wake it. Construct both classes inside try_starting_threads().

#include <poll.h>

#include <atomic>
#include <span>
#include <utility>
#include <vector>

#include "threads/descriptor.h"
#include "threads/thread.h"

namespace leasehold {

/// A descriptor that is readable from wake() until clear(). Thread-safe.
class Waker {
  public:
    Waker();
    int descriptor() const { return event_.number(); }
    void wake() const;
    /// False if nobody had called wake().
    bool clear() const;

  private:
    Descriptor event_;
};

/// Declare it after the members that its body uses, because the destructor stops the body.
class LoopThread {
  public:
    /// No wait() is longer.
    static constexpr Duration kWaitMax = seconds(3600);

    ~LoopThread() { join(); }

    /// See Thread::start(). `body` must return soon after is_stopping() has become true.
    void start(std::string name, std::function<void()> body) {
        thread_.start(std::move(name), std::move(body));
    }
    bool is_started() const { return thread_.is_started(); }
    /// Ends the current wait(), or else the next one. Thread-safe.
    void wake() const { waker_.wake(); }
    /// Asks the body to end. Returns false if it still runs after `patience`.
    bool stop(Duration patience);
    /// Like stop(), but waits until the thread has ended.
    void join();
    bool has_ended() const { return thread_.ends_within({}); }

    // For the body.
    bool is_stopping() const { return is_stopping_; }
    /// Like poll(), but wake() and stop() end it too. Returns false if the whole time has passed.
    bool wait(Duration at_most, std::span<pollfd> descriptors = {});
    /// For a body that calls poll() itself.
    const Waker& waker() const { return waker_; }

  private:
    Waker waker_;
    std::atomic<bool> is_stopping_ = false;
    std::vector<pollfd> polled_;
    Thread thread_;
};

/// A LoopThread that starts at once, and waits only for time.
class TickThread : public LoopThread {
  public:
    /// `tick` returns the wait until its next call. `at_end` runs after the last tick.
    TickThread(std::string name, const std::function<Duration()>& tick,
               const std::function<void()>& at_end = {});
};

}  // namespace leasehold
