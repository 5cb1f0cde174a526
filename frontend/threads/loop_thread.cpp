#include "threads/loop_thread.h"

#include <sys/eventfd.h>

#include <algorithm>
#include <system_error>

namespace leasehold {

Waker::Waker() : event_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
    // This fails as std::thread does, so that try_starting_threads() reports both.
    if (descriptor() < 0) throw std::system_error(make_error_code(std::errc::too_many_files_open));
}

void Waker::wake() const { eventfd_write(descriptor(), 1); }

bool Waker::clear() const {
    eventfd_t calls = 0;
    return eventfd_read(descriptor(), &calls) == 0;
}

bool LoopThread::stop(Duration patience) {
    is_stopping_ = true;
    wake();
    return thread_.ends_within(patience);
}

void LoopThread::join() {
    stop({});
    thread_.join();
}

bool LoopThread::wait(Duration at_most, std::span<pollfd> descriptors) {
    polled_.assign(descriptors.begin(), descriptors.end());
    polled_.push_back({waker_.descriptor(), POLLIN, 0});
    const std::int64_t us = is_stopping_ ? 0 : std::clamp(at_most, Duration{}, kWaitMax).us;
    const int ready = poll(polled_.data(), polled_.size(), static_cast<int>((us + 999) / 1000));
    if (polled_.back().revents != 0) waker_.clear();
    std::copy_n(polled_.begin(), descriptors.size(), descriptors.begin());
    return ready != 0 || is_stopping_;
}

TickThread::TickThread(std::string name, const std::function<Duration()>& tick,
                       const std::function<void()>& at_end) {
    start(std::move(name), [this, tick, at_end] {
        while (!is_stopping()) wait(tick());
        if (at_end) at_end();
    });
}

}  // namespace leasehold
