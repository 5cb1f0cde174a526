#include "server/queues/worker_queue.h"

#include <algorithm>
#include <thread>
#include <utility>

#include "server/runtime/clock.h"
#include "store/lease_store.h"

namespace leasehold {

std::vector<Queued> WorkerQueue::push(std::vector<Queued> queued) {
    std::vector<Queued> dropped;
    bool none_connected = false, wake = false;
    {
        const std::lock_guard lock(mutex_);
        const MonotonicTime awake = awake_now(), now = monotonic_now();
        for (Queued& one : queued) {
            one.queued_at = awake;
            if (one.datagram.first_seen) {
                longest_wait_ = std::max(longest_wait_, now - one.datagram.received);
                if (may_yield() && one.datagram.handover == nullptr)
                    gathering_.read(now - one.datagram.received, now);
            }
            update_averages();
            lanes_.push(std::move(one));
        }
        dropped = lanes_.take_dropped();
        stuck_ = false;
        if (!waiting_since_ && !lanes_.empty()) waiting_since_ = awake;
        none_connected = connected_ == 0;
        const MonotonicTime due = gathering_.due(lanes_.size(), lanes_.urgent());
        wake = due < next_wakeup_ || due <= now;
    }
    if (none_connected) {
        disconnected_.notify_one();
    } else if (wake) {
        work_.notify_one();
    }
    return dropped;
}

/// With more cores the reader has one to itself. Renewals must never pile up for its sake.
bool WorkerQueue::may_yield() const {
    static const bool kHasFewCores = std::thread::hardware_concurrency() <= 4;
    return kHasFewCores && lanes_.bound_clients() < kBatchMax;
}

void WorkerQueue::update_averages() {
    double window = 10;
    for (double& average : averages_) {
        average += (static_cast<double>(lanes_.size()) - average) / window;
        window *= 10;
    }
}

std::array<double, 3> WorkerQueue::averages() const {
    const std::lock_guard lock(mutex_);
    return averages_;
}

Batch WorkerQueue::pick(MonotonicTime now) {
    Batch batch = lanes_.take(gathering_.limit(lanes_.size(), connected_), awake_now());
    batch.dropped = lanes_.take_dropped();
    if (batch.empty()) {
        stuck_ = !lanes_.empty() && batch.dropped.empty();
        if (lanes_.empty() && under_way_ == 0) waiting_since_.reset();
    } else {
        ++under_way_;
        gathering_.taken(batch.datagrams.size(), now);
    }
    return batch;
}

Batch WorkerQueue::take() {
    std::unique_lock lock(mutex_);
    while (!drained()) {
        const bool waits = !lanes_.empty() && !stuck_;
        const MonotonicTime now = monotonic_now();
        const MonotonicTime due = gathering_.due(lanes_.size(), lanes_.urgent());
        if (waits && (finishing_ || due <= now)) {
            Batch batch = pick(now);
            if (batch.empty() && batch.dropped.empty()) continue;
            if (!lanes_.empty()) work_.notify_one();  // another worker sees to the rest
            return batch;
        } else if (waits) {
            wait_until(lock, due);
        } else if (!gathering_.idle()) {
            // Wake by timeout, so that push() need not wake a worker for datagrams that gather.
            wait_until(lock, now + Gathering::kPatience);
        } else {
            work_.wait(lock);
        }
    }
    return {};
}

void WorkerQueue::wait_until(std::unique_lock<std::mutex>& lock, MonotonicTime until) {
    next_wakeup_ = std::min(next_wakeup_, until);
    work_.wait_for(lock, to_chrono(until - monotonic_now()));
    next_wakeup_ = MonotonicTime::never();
}

Batch WorkerQueue::take_without_session(MonotonicTime until, const std::function<bool()>& called) {
    std::unique_lock lock(mutex_);
    const auto has_work = [&] {
        return drained() || called() || (connected_ == 0 && !lanes_.empty() && !stuck_);
    };
    if (until == MonotonicTime::never()) {
        disconnected_.wait(lock, has_work);
    } else {
        disconnected_.wait_for(lock, to_chrono(until - monotonic_now()), has_work);
    }
    return connected_ == 0 ? pick(monotonic_now()) : Batch{};
}

void WorkerQueue::done(const Batch& batch, bool all_pools_exhausted) {
    bool was_stuck = false;
    {
        const std::lock_guard lock(mutex_);
        const MonotonicTime awake = awake_now(), now = monotonic_now();
        longest_wait_ = std::max(longest_wait_, awake - std::min(awake, batch.queued_at));
        lanes_.done(batch);
        gathering_.done(all_pools_exhausted, now);
        --under_way_;
        waiting_since_.reset();
        if (under_way_ > 0 || !lanes_.empty()) waiting_since_ = awake;
        was_stuck = std::exchange(stuck_, false);
    }
    if (was_stuck) work_.notify_one();
}

void WorkerQueue::connected(bool has_session) {
    const std::lock_guard lock(mutex_);
    connected_ += has_session ? 1U : -1U;
    if (has_session) return;
    // Other workers must take the batch that this one would have taken.
    work_.notify_all();
    disconnected_.notify_all();
}

std::optional<MonotonicTime> WorkerQueue::waiting_since() const {
    const std::lock_guard lock(mutex_);
    return waiting_since_;
}

Duration WorkerQueue::take_longest_wait() {
    const std::lock_guard lock(mutex_);
    const MonotonicTime now = awake_now();
    return std::max(now - std::min(now, lanes_.oldest()), std::exchange(longest_wait_, {}));
}

std::optional<std::size_t> WorkerQueue::load() const {
    const std::scoped_lock lock(mutex_);
    return connected_ > 0 ? std::optional(lanes_.size()) : std::nullopt;
}

bool WorkerQueue::any_connected() const {
    const std::lock_guard lock(mutex_);
    return connected_ > 0;
}

bool WorkerQueue::all_connected() const {
    const std::lock_guard lock(mutex_);
    return connected_ == workers_;
}

void WorkerQueue::wake_disconnected() {
    const std::lock_guard lock(mutex_);
    disconnected_.notify_all();
}

void WorkerQueue::finish() {
    const std::lock_guard lock(mutex_);
    finishing_ = true;
    lanes_.clear_backlogs();
    work_.notify_all();
    disconnected_.notify_all();
}

bool WorkerQueue::finished() const {
    const std::lock_guard lock(mutex_);
    return drained();
}

void WorkerQueue::worker_ended() {
    const std::lock_guard lock(mutex_);
    ++ended_count_;
    work_.notify_all();
    disconnected_.notify_all();
    ended_.notify_all();
}

bool WorkerQueue::ended_by(MonotonicTime deadline) const {
    std::unique_lock lock(mutex_);
    return ended_.wait_for(lock, to_chrono(deadline - monotonic_now()),
                           [&] { return ended_count_ == workers_; });
}

}  // namespace leasehold
