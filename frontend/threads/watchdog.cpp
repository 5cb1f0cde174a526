#include "threads/watchdog.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <vector>

#include "threads/descriptor.h"
#include "threads/thread.h"

namespace leasehold {

struct Alarm::Watchdog {
    /// Sessions are opened in many places that share nothing else, so the process keeps this one.
    static std::shared_ptr<Watchdog> shared() {
        struct Current {
            std::mutex mutex;
            std::weak_ptr<Watchdog> watchdog;
        };
        // Never destroyed, because an abandoned task may still connect during the exit.
        static Current& current = *new Current;
        const std::lock_guard lock(current.mutex);
        auto watchdog = current.watchdog.lock();
        // A forked child inherits the object, but not its thread.
        if (watchdog == nullptr || watchdog->process != getpid()) {
            current.watchdog = watchdog = std::make_shared<Watchdog>();
        }
        return watchdog;
    }

    ~Watchdog() {
        const std::lock_guard lock(mutex);
        is_stopping = true;
        changed.notify_one();
    }

    void run() {
        std::unique_lock lock(mutex);
        while (!is_stopping) {
            const Deadline now = Deadline::clock::now();
            wakes_at = now + std::chrono::hours(1);
            for (Alarm* alarm : alarms) {
                if (alarm->deadline_ <= now) {
                    alarm->deadline_ = Deadline::max();
                    alarm->ring_();
                }
                wakes_at = std::min(wakes_at, alarm->deadline_);
            }
            changed.wait_until(lock, wakes_at);
        }
    }

    const pid_t process = getpid();
    std::mutex mutex;
    std::condition_variable changed;
    std::vector<Alarm*> alarms;
    /// New deadlines are mostly later than this, so a call seldom has to wake the thread.
    Deadline wakes_at = Deadline::max();
    bool is_stopping = false;
    Thread thread{"watchdog", [this] { run(); }};
};

Result<std::unique_ptr<Alarm>> Alarm::make(std::function<void()> ring) {
    std::unique_ptr<Alarm> alarm;
    const auto started = try_starting_threads([&] { alarm.reset(new Alarm(std::move(ring))); });
    return started.transform([&] { return std::move(alarm); });
}

Result<std::unique_ptr<Alarm>> Alarm::for_socket(int socket) {
    Descriptor copy(fcntl(socket, F_DUPFD_CLOEXEC, 0));
    if (copy.number() < 0) return system_error("cannot watch the connection");
    return make([own = std::make_shared<Descriptor>(std::move(copy))] {
        shutdown(own->number(), SHUT_RDWR);
    });
}

Alarm::Alarm(std::function<void()> ring) : watchdog_(Watchdog::shared()), ring_(std::move(ring)) {
    const std::lock_guard lock(watchdog_->mutex);
    watchdog_->alarms.push_back(this);
}

Alarm::~Alarm() {
    const std::lock_guard lock(watchdog_->mutex);
    std::erase(watchdog_->alarms, this);
}

void Alarm::set(Deadline deadline) {
    const std::lock_guard lock(watchdog_->mutex);
    deadline_ = deadline;
    if (deadline < watchdog_->wakes_at) watchdog_->changed.notify_one();
}

}  // namespace leasehold
