#include "threads/thread.h"

#include <pthread.h>

#include <future>
#include <system_error>
#include <thread>
#include <utility>

namespace leasehold {

Result<void> try_starting_threads(const std::function<void()>& step) {
    try {
        step();
        return {};
    } catch (const std::system_error& error) {
        if (error.code() == std::errc::too_many_files_open) {
            return fail(
                "cannot start a thread: raise the limit of open files (LimitNOFILE or ulimit -n)");
        }
        if (error.code() != std::errc::resource_unavailable_try_again) throw;
        return fail(
            "cannot start a thread: raise the limit of tasks (TasksMax, pids.max or ulimit -u) or "
            "of memory, or end the processes that scripts have left behind");
    }
}

void name_this_thread(const std::string& name) {
    pthread_setname_np(pthread_self(), name.substr(0, 15).c_str());
}

struct Thread::State {
    std::future<void> end;
    std::thread thread;
};

void Thread::start(std::string name, std::function<void()> body) {
    if (is_started()) return;
    auto state = std::make_shared<State>();
    std::promise<void> end;
    state->end = end.get_future();
    state->thread = std::thread(
        [own_name = std::move(name), run = std::move(body), ended = std::move(end)]() mutable {
            name_this_thread(own_name);
            run();
            ended.set_value();
        });
    state_ = std::move(state);
}

bool Thread::ends_within(Duration patience) const {
    const std::chrono::microseconds wait(patience.us);
    return !is_started() || state_->end.wait_for(wait) == std::future_status::ready;
}

void Thread::join() {
    if (is_started() && state_->thread.joinable()) state_->thread.join();
}

void Thread::detach() {
    if (is_started() && state_->thread.joinable()) state_->thread.detach();
}

}  // namespace leasehold
