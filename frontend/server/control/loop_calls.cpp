#include "server/control/loop_calls.h"

#include <new>
#include <utility>

namespace leasehold {

bool LoopCalls::call(const std::function<void()>& work) {
    Call call{&work};
    std::unique_lock lock(mutex_);
    if (ended_) return false;
    waiting_.push_back(&call);
    waker_.wake();
    served_.wait(lock, [&] { return call.done || ended_; });
    if (call.out_of_memory) throw std::bad_alloc();
    return call.done;
}

void LoopCalls::serve() {
    if (!waker_.clear()) return;
    std::unique_lock lock(mutex_);
    for (Call* call : std::exchange(waiting_, {})) {
        lock.unlock();
        try {
            (*call->work)();
        } catch (const std::bad_alloc&) {
            call->out_of_memory = true;
        }
        lock.lock();
        call->done = true;
        served_.notify_all();
    }
}

void LoopCalls::end() {
    const std::lock_guard lock(mutex_);
    ended_ = true;
    served_.notify_all();
}

}  // namespace leasehold
