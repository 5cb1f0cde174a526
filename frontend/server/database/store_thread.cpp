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
    : store_(std::move(open), for_each_job(), std::move(owner), log), thread_([this] { run(); }) {}

void StoreThread::join() {
    stop({});
    if (thread_.joinable()) thread_.join();
}

bool StoreThread::post(Job job) {
    const std::lock_guard lock(mutex_);
    if (stopping_ || waiting_.size() == kWaitingMax) return false;
    waiting_.push_back({std::move(job), monotonic_now()});
    changed_.notify_all();
    return true;
}

bool StoreThread::stop(Duration patience) {
    std::unique_lock lock(mutex_);
    stopping_ = true;
    changed_.notify_all();
    return changed_.wait_for(lock, to_chrono(patience), [&] { return ended_; });
}

void StoreThread::run() {
    std::unique_lock lock(mutex_);
    while (true) {
        changed_.wait(lock, [&] { return stopping_ || !waiting_.empty(); });
        if (waiting_.empty()) break;
        const Posted next = std::move(waiting_.front());
        waiting_.pop_front();
        lock.unlock();
        serve(next);
        lock.lock();
    }
    ended_ = true;
    changed_.notify_all();
}

/// Connecting may take seconds. Jobs that were queued before a failed attempt ended do not try
/// again, and fail at once with the same error.
void StoreThread::serve(const Posted& posted) {
    if (!store_.connected() && posted.at >= failed_) store_.mend(posted.at);
    posted.job(store_);
    if (!store_.connected()) failed_ = monotonic_now();
}

}  // namespace leasehold
