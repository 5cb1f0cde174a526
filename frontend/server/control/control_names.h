#pragma once
// Resolves the DNS name in this server's own high-availability `url`. A resolver may take minutes,
// so it runs on a detached thread, and the socket is opened once the address is known. Not
// thread-safe.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/time.h"
#include "domain/settings/control_settings.h"
#include "server/observer/observer_log.h"
#include "threads/task.h"

namespace leasehold {

class ControlNames {
  public:
    /// Blocks. Error: why the name has no address that the frontend can listen at.
    using Resolve = Result<Ip> (*)(const std::string& name);

    ControlNames(Resolve resolve, const Log& log) : resolve_(resolve), log_(log) {}

    /// The sockets that can be opened now: names are replaced by their addresses, or left out.
    std::vector<ControlSocketConfig> resolved(
        const std::vector<ControlSocketConfig>& sockets) const;
    /// Starts and collects DNS lookups for these sockets. Returns true if a new name was resolved.
    bool tick(const std::vector<ControlSocketConfig>& sockets, MonotonicTime now);
    /// Logs that the socket at this name cannot be opened, and schedules another lookup.
    void give_up(const std::string& name, const std::string& why, MonotonicTime now);

  private:
    struct Name {
        std::optional<Ip> address;
        std::optional<Task<Ip>> lookup;
        MonotonicTime next_try{};
        std::string told;  ///< the last failure, which is logged once
    };

    Resolve resolve_;
    const Log& log_;
    std::map<std::string, Name> names_;
};

}  // namespace leasehold
