#include "server/observer/log_output.h"

#include <syslog.h>

#include <condition_variable>
#include <csignal>
#include <mutex>
#include <string>
#include <utility>

#include "server/runtime/clock.h"
#include "threads/thread.h"

namespace leasehold {

namespace {

/// Some 30 thousand lines; and more for errors, since a flood of others must not hide them.
constexpr std::size_t kQueueMax = 8U << 20U, kQueueMaxForErrors = 9U << 20U;
/// Lines are written together: so many octets, or what comes in so long. A write for each line of a
/// busy frontend would cost it some per cent of its rate.
constexpr std::size_t kTogether = 64U << 10U;
constexpr Duration kGatherFlushing = milliseconds(1), kGather = seconds(1);
/// So much memory is kept for the next lines.
constexpr std::size_t kKeptMax = 1U << 20U;

}  // namespace

struct LogOutput::State {
    std::mutex mutex;
    std::condition_variable added, written;
    LogLines queue;
    std::unique_ptr<LogTarget> target;  ///< of the thread
    std::unique_ptr<LogTarget> next;    ///< for the lines of the queue from `next_from` on
    std::size_t next_from = 0;
    std::size_t lost = 0;
    bool flush = true;
    bool hurry = false;    ///< somebody waits for the lines
    bool writing = false;  ///< the thread has lines that are not in the queue
    bool failing = false;  ///< the last lines could not be written
    bool ended = false;    ///< nothing is added any more

    bool idle() const { return queue.count() == 0 && !next && !writing; }
};

Result<std::shared_ptr<LogOutput>> LogOutput::start(std::unique_ptr<LogTarget> target, bool flush) {
    auto state = std::make_shared<State>();
    state->target = std::move(target);
    state->flush = flush;
    // Signals are for others (signals.h), whoever of them is there first.
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    // The thread is detached, so that a write that hangs cannot keep the process from ending.
    const auto started =
        try_starting_threads([&] { Thread("log", [state] { run(*state); }).detach(); });
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
    if (!started) return std::unexpected(started.error());
    return std::shared_ptr<LogOutput>(new LogOutput(std::move(state)));
}

LogOutput::~LogOutput() {
    const std::lock_guard lock(state_->mutex);
    state_->ended = true;
    state_->added.notify_one();
}

void LogOutput::add(std::string_view line, int priority) {
    const std::lock_guard lock(state_->mutex);
    const std::size_t size_max = priority <= LOG_ERR ? kQueueMaxForErrors : kQueueMax;
    if (state_->queue.size() + line.size() > size_max) {
        ++state_->lost;
        return;
    }
    state_->queue.add(line, priority);
    // Else the thread is awake, or waits for more.
    const std::size_t size = state_->queue.size();
    const bool enough = size >= kTogether && size - line.size() < kTogether;
    if (size == line.size() || enough) state_->added.notify_one();
}

std::size_t LogOutput::take_lost() {
    const std::lock_guard lock(state_->mutex);
    if (state_->failing || state_->queue.size() > kQueueMax / 2) return 0;
    return std::exchange(state_->lost, 0);
}

void LogOutput::go_on_in(std::unique_ptr<LogTarget> target, bool flush) {
    const std::lock_guard lock(state_->mutex);
    // One that has not been used yet is replaced, for the same lines.
    if (!state_->next) state_->next_from = state_->queue.count();
    state_->next = std::move(target);
    state_->flush = flush;
    state_->added.notify_one();
}

bool LogOutput::settle(Duration patience) {
    std::unique_lock lock(state_->mutex);
    state_->hurry = true;
    state_->added.notify_one();
    const bool settled =
        state_->written.wait_for(lock, to_chrono(patience), [&] { return state_->idle(); });
    state_->hurry = false;
    return settled;
}

void LogOutput::run(State& state) {
    LogLines lines;
    std::unique_lock lock(state.mutex);
    while (true) {
        const auto hurry = [&] { return state.hurry || state.next || state.ended; };
        state.added.wait(lock, [&] { return state.queue.count() > 0 || hurry(); });
        state.added.wait_for(lock, to_chrono(state.flush ? kGatherFlushing : kGather),
                             [&] { return state.queue.size() >= kTogether || hurry(); });
        if (state.idle()) {
            state.written.notify_all();
            if (state.ended) return;
            state.hurry = false;
            continue;
        }
        std::swap(lines, state.queue);
        std::unique_ptr<LogTarget> next = std::move(state.next);
        const std::size_t next_from = next ? state.next_from : lines.count();
        state.writing = true;
        lock.unlock();
        std::size_t lost = state.target->write(lines, 0, next_from);
        if (next) {
            state.target = std::move(next);
            lost += state.target->write(lines, next_from, lines.count());
        }
        if (lines.size() > kKeptMax) lines = {};
        lines.clear();
        lock.lock();
        state.writing = false;
        state.failing = lost > 0;
        state.lost += lost;
        if (state.idle()) state.written.notify_all();
    }
}

}  // namespace leasehold
