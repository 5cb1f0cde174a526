#pragma once
// Sends notifications to systemd (Type=notify, WatchdogSec): readiness, a line for `systemctl
// status`, and watchdog pings. Does nothing without a service manager.

#include <functional>
#include <optional>
#include <string>

#include "base/result.h"
#include "base/time.h"
#include "threads/descriptor.h"

namespace leasehold {

class ServiceManager {
  public:
    static constexpr Duration kStartMax = seconds(10);

    using Environment = std::function<std::optional<std::string>(const std::string& name)>;

    /// NOTIFY_SOCKET names the manager's socket, WATCHDOG_USEC its timeout, and WATCHDOG_PID the
    /// process that it watches.
    explicit ServiceManager(const Environment& environment);

    /// Call this repeatedly while start-up waits. After kStartMax it reports readiness with
    /// `status`, so that starting the service does not block on an unavailable database.
    void starts(const std::string& status, MonotonicTime now);
    /// Reports readiness and `status`. works() repeats the message, in case it is lost.
    void tell(const std::string& status, MonotonicTime now);
    /// Pings the watchdog. If the pings stop, systemd kills and restarts the process. Sends nothing
    /// before tell().
    void works(MonotonicTime now);
    void tell_stopping();
    /// Whether readiness has been reported.
    bool told() const { return !status_.empty(); }

    /// The longest allowed interval between calls of works(); nullopt without a watchdog.
    std::optional<Duration> period() const { return period_; }

  private:
    void send(const std::string& message) const;

    Descriptor socket_;
    std::string address_;  ///< for sun_path: an abstract name begins with NUL
    std::optional<Duration> period_;
    std::optional<MonotonicTime> began_;
    std::string status_;
    MonotonicTime due_ = MonotonicTime::never();
};

}  // namespace leasehold
