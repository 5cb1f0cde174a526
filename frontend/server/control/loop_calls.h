#pragma once
// Lets other threads run a function on the main loop. The loop wakes up and runs it, while
// the caller waits. Thread-safe.

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "threads/loop_thread.h"

namespace leasehold {

class LoopCalls {
  public:
    /// Blocks until `work` has run. Returns false if the loop ended first. If `work` runs out of
    /// memory, the caller gets the std::bad_alloc, and the loop continues.
    bool call(const std::function<void()>& work);

    // For the main loop.
    /// Readable while a call is waiting.
    int descriptor() const { return waker_.descriptor(); }
    void serve();
    /// Makes all waiting and future calls return false.
    void end();

  private:
    struct Call {
        const std::function<void()>* work = nullptr;
        bool done = false, out_of_memory = false;
    };

    Waker waker_;
    std::mutex mutex_;
    std::condition_variable served_;
    std::vector<Call*> waiting_;
    bool ended_ = false;
};

}  // namespace leasehold
