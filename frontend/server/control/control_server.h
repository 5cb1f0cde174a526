#pragma once
// Takes commands over unix sockets, HTTP and HTTPS. One thread serves the connections, and another
// runs the commands one after the other, so a slow command never delays /healthz. The number of
// connections, their memory and their time are bounded: a flood delays commands, but not DHCP.

#include <memory>
#include <vector>

#include "control/requests/requests.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class ControlServer {
  public:
    /// Sockets that are open, and not used yet.
    struct Opened;

    /// `frontend` is asked from this server's threads, and outlives it.
    ControlServer(ControlledFrontend& frontend, const Log& log);
    /// Ends after the answers that are on their way, or soon.
    ~ControlServer();

    /// Opens what is new in `endpoints`. Error: the first that cannot be had; nothing has changed.
    Result<std::shared_ptr<Opened>> open(const std::vector<ControlSocketConfig>& endpoints);
    /// From now on it listens there, and nowhere else. What was open at the same place goes on.
    void use(const std::shared_ptr<Opened>& opened);

  private:
    class Loop;
    ControlledFrontend& frontend_;
    const Log& log_;
    std::unique_ptr<Loop> loop_;
};

}  // namespace leasehold
