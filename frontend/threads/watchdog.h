#pragma once
// Ends blocking calls at their deadlines. One thread, the watchdog, serves all alarms of the
// process, and runs as long as one exists. Thread-safe.

#include <chrono>
#include <functional>
#include <memory>

#include "base/result.h"

namespace leasehold {

class Alarm {
  public:
    using Deadline = std::chrono::steady_clock::time_point;

    /// All alarms wait while `ring` runs, so it must not block or use one.
    static Result<std::unique_ptr<Alarm>> make(std::function<void()> ring);
    /// Shuts the socket down, so that a driver's call fails as if its server were gone. The alarm
    /// keeps a descriptor of its own, because the driver may close its one at any time, and another
    /// thread then reuses the number. So destroy the alarm with the connection.
    static Result<std::unique_ptr<Alarm>> for_socket(int socket);
    Alarm(const Alarm&) = delete;
    Alarm& operator=(const Alarm&) = delete;
    ~Alarm();

    /// The alarm rings once when the deadline passes.
    void set(Deadline deadline);
    /// After this returns, the alarm is not ringing, and will not ring.
    void clear() { set(Deadline::max()); }

  private:
    struct Watchdog;
    explicit Alarm(std::function<void()> ring);

    const std::shared_ptr<Watchdog> watchdog_;
    const std::function<void()> ring_;
    Deadline deadline_ = Deadline::max();  ///< guarded by the watchdog's mutex
};

}  // namespace leasehold
