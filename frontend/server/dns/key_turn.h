#pragma once
// Lets one request at a time use a GSS-TSIG key. BIND 9.18 can crash if two of its threads handle
// requests with the same key at once. The turns go in the order of their creation. Thread-safe.

#include <list>
#include <memory>
#include <mutex>

#include "threads/loop_thread.h"

namespace leasehold {

class KeyTurn {
  public:
    /// The turns of one key.
    class Queue {
        friend KeyTurn;
        std::mutex mutex_;
        std::list<const Waker*> wakers_;
    };

    /// Joins the queue. `waker` is woken when the turn comes, and must outlive this object.
    KeyTurn(std::shared_ptr<Queue> queue, const Waker& waker);
    KeyTurn(const KeyTurn&) = delete;
    KeyTurn& operator=(const KeyTurn&) = delete;
    KeyTurn(KeyTurn&&) = delete;
    KeyTurn& operator=(KeyTurn&&) = delete;
    ~KeyTurn();

    bool has_come() const;

  private:
    const std::shared_ptr<Queue> queue_;
    std::list<const Waker*>::iterator place_;
};

}  // namespace leasehold
