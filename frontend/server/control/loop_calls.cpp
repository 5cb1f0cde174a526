#include "server/control/loop_calls.h"

#include <sys/eventfd.h>
#include <unistd.h>

#include <cstdint>
#include <new>
#include <utility>

#include "base/check.h"

namespace leasehold {

LoopCalls::LoopCalls() : wakes_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
    check(wakes_.number() >= 0, "an event descriptor can be had");
}

bool LoopCalls::call(const std::function<void()>& work) {
    Call call{&work};
    std::unique_lock lock(mutex_);
    if (ended_) return false;
    waiting_.push_back(&call);
    const std::uint64_t one = 1;
    // The write cannot fail: the eventfd's counter holds more calls than there can be threads.
    check(write(wakes_.number(), &one, sizeof one) == sizeof one, "the loop can be woken");
    served_.wait(lock, [&] { return call.done || ended_; });
    if (call.out_of_memory) throw std::bad_alloc();
    return call.done;
}

void LoopCalls::serve() {
    std::uint64_t wakes = 0;
    if (read(wakes_.number(), &wakes, sizeof wakes) != sizeof wakes) return;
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
