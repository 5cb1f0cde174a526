#include "server/database/store_thread.h"

#include <utility>

#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// The thread reconnects whenever a job needs the database, and never ends the program.
ReconnectPlan for_each_job() {
    ReconnectPlan plan;
    plan.wait_min = plan.wait_max = {};
    plan.may_exit = plan.takes_turns = false;
    return plan;
}

}  // namespace

StoreThread::StoreThread(OpenStore open, std::string owner, const Log& log)
    : store_(std::move(open), for_each_job(), std::move(owner), log) {
    thread_.start("store", [this] { run(); });
}

bool StoreThread::post(Job job) {
    const std::lock_guard lock(mutex_);
    if (thread_.is_stopping() || waiting_.size() == kWaitingMax) return false;
    waiting_.push_back({std::move(job), monotonic_now()});
    thread_.wake();
    return true;
}

void StoreThread::run() {
    std::unique_lock lock(mutex_);
    while (!waiting_.empty() || !thread_.is_stopping()) {
        if (waiting_.empty()) {
            lock.unlock();
            thread_.wait(LoopThread::kWaitMax);
        } else {
            const Posted next = std::move(waiting_.front());
            waiting_.pop_front();
            lock.unlock();
            serve(next);
        }
        lock.lock();
    }
}

/// Connecting may take seconds. Jobs that were queued before a failed attempt ended do not try
/// again, and fail at once with the same error.
void StoreThread::serve(const Posted& posted) {
    if (!store_.connected() && posted.at >= failed_) store_.mend(posted.at);
    posted.job(store_);
    if (!store_.connected()) failed_ = monotonic_now();
}

}  // namespace leasehold
