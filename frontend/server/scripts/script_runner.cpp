#include "server/scripts/script_runner.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "server/runtime/clock.h"

namespace leasehold {

ScriptRunner::ScriptRunner(std::string name, ScriptLimits limits, const Log& log)
    : name_(std::move(name)), log_(log), limits_(limits) {
    thread_.start("scripts", [this] { run(); });
}

void ScriptRunner::set_limits(ScriptLimits limits) {
    const std::lock_guard lock(mutex_);
    limits_ = limits;
    thread_.wake();
}

void ScriptRunner::add(ScriptJob job, Weight weight) {
    const std::lock_guard lock(mutex_);
    if (thread_.is_stopping()) return;
    const bool is_minor = weight == Weight::Minor;
    const std::size_t jobs_max =
        is_minor ? std::min(limits_.jobs_max / 10 + 1, kMinorJobsMax) : limits_.jobs_max;
    if (queue_.size() < jobs_max && queue_.bytes() < (is_minor ? kBytesMax / 10 : kBytesMax)) {
        queue_.add(std::move(job));
        return thread_.wake();
    }
    ++counts_.dropped;
    report(overflows_, "LEASEHOLD_SCRIPT_OVERFLOW",
           "calls are dropped, because " + std::to_string(queue_.size()) +
               " wait already: make the script faster, or raise max-processes");
}

void ScriptRunner::report(LogLimiter& line, LogId id, std::string text) {
    trouble_ = std::move(text);
    trouble_at_ = monotonic_now();
    const auto times = line.happened(trouble_at_);
    if (!times) return;
    log_.warn(
        LogTopic::Server, id,
        name_ + ": " + trouble_ +
            (*times > 1 ? " (" + counted(*times, "time") + " since the last such line)" : ""));
}

ScriptCounts ScriptRunner::counts() const {
    const std::lock_guard lock(mutex_);
    ScriptCounts counts = counts_;
    counts.waiting = queue_.size();
    return counts;
}

std::string ScriptRunner::trouble() const {
    const std::lock_guard lock(mutex_);
    return monotonic_now() - trouble_at_ < kTroubleLasts ? trouble_ : "";
}

void ScriptRunner::stop(Duration patience) {
    if (thread_.is_stopping()) return;
    {
        std::unique_lock lock(mutex_);
        emptied_.wait_for(lock, to_chrono(patience), [&] { return queue_.size() == 0; });
        thread_.stop({});
        if (queue_.size() > 0) {
            log_.warn(LogTopic::Server, "LEASEHOLD_SCRIPT_STOPPED",
                      name_ + ": stopped with " + counted(queue_.size(), "unfinished job"));
        }
    }
    thread_.join();
}

void ScriptRunner::count(const ScriptEnd& end) {
    const std::lock_guard lock(mutex_);
    if (end.kind == ScriptEnd::Kind::Succeeded) {
        ++counts_.succeeded;
        return;
    }
    ++(end.kind == ScriptEnd::Kind::TimedOut ? counts_.timed_out : counts_.failed);
    report(failures_, "LEASEHOLD_SCRIPT_FAILED", end.error);
}

bool ScriptRunner::advance(Slot& slot, bool may_take) {
    if (slot.process.runs()) {
        const auto end = slot.process.check();
        if (end) count(*end);
        return end.has_value();
    }
    std::unique_lock lock(mutex_);
    if (!slot.calls.empty()) {
        const Duration timeout = limits_.timeout;
        lock.unlock();
        const auto started = slot.process.start(slot.calls.back(), timeout);
        if (!started) count({ScriptEnd::Kind::Failed, started.error().message});
        slot.calls.pop_back();
        return true;
    }
    if (slot.job) {
        queue_.done(*std::exchange(slot.job, std::nullopt));
        if (queue_.size() == 0) emptied_.notify_all();
        return true;
    }
    const auto job = may_take ? queue_.take() : std::nullopt;
    if (!job) return false;
    lock.unlock();
    slot.job = job->first;
    slot.calls = job->second();
    std::ranges::reverse(slot.calls);
    return true;
}

void ScriptRunner::run() {
    std::list<Slot> slots;  // destroying them kills their scripts
    while (!thread_.is_stopping()) {
        std::unique_lock lock(mutex_);
        const std::size_t processes_max = limits_.processes_max;
        lock.unlock();
        while (slots.size() < processes_max) slots.push_back({ScriptProcess(log_, name_)});

        std::vector<pollfd> watched;
        int pause_ms = 1000;
        std::size_t place = 0;
        for (Slot& slot : slots) {
            if (advance(slot, place++ < processes_max)) pause_ms = 0;
            if (slot.process.runs()) pause_ms = std::min(pause_ms, slot.process.watch(watched));
        }
        thread_.wait(milliseconds(pause_ms), watched);
    }
}

}  // namespace leasehold
