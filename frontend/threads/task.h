#pragma once
// Runs a call that cannot be cancelled on a thread of its own, so that the caller can give up
// waiting. The call then goes on alone, so it must own everything that it uses. One thread uses a
// task.

#include <future>
#include <optional>
#include <utility>

#include "threads/thread.h"

namespace leasehold {

template <class T>
class Task {
  public:
    Task(const std::string& name, std::function<Result<T>()> call) {
        const auto task = std::make_shared<std::packaged_task<Result<T>()>>(std::move(call));
        outcome_ = task->get_future();
        started_ = try_starting_threads([&] { thread_.start(name, [task] { (*task)(); }); });
    }
    ~Task() { thread_.detach(); }

    /// Returns the call's result, or the system's refusal of a thread, once. Returns nothing if the
    /// call still runs after `patience`.
    std::optional<Result<T>> wait(Duration patience) {
        if (!started_) return Result<T>(std::unexpected(started_.error()));
        if (!thread_.ends_within(patience)) return std::nullopt;
        thread_.join();  // an exit must not tear OpenSSL down while the thread is still ending
        return outcome_.get();
    }

  private:
    std::future<Result<T>> outcome_;
    Result<void> started_;
    Thread thread_;
};

}  // namespace leasehold
