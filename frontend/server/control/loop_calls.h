#pragma once
// Work that other threads want done by the loop that reads the sockets: it is woken, does it
// between two datagrams, and whoever asked waits for the end. Thread-safe.

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "server/runtime/descriptor.h"

namespace leasehold {

class LoopCalls {
  public:
    LoopCalls();

    /// Returns when it is done. False: the loop has ended before. If `work` runs out of memory,
    /// the caller gets the std::bad_alloc, and the loop goes on.
    bool call(const std::function<void()>& work);

    // The loop's part.
    /// Readable when somebody calls.
    int descriptor() const { return wakes_.number(); }
    void serve();
    /// Nobody is served any more.
    void end();

  private:
    struct Call {
        const std::function<void()>* work = nullptr;
        bool done = false, out_of_memory = false;
    };

    Descriptor wakes_;
    std::mutex mutex_;
    std::condition_variable served_;
    std::vector<Call*> waiting_;
    bool ended_ = false;
};

}  // namespace leasehold
