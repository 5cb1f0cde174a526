#pragma once
// Takes commands over unix sockets, HTTP and HTTPS. One thread serves the connections, so a slow
// command never delays /healthz. The config thread runs the commands that change the configuration,
// and the command thread the others, each one after the other. The number of connections, their
// memory and their time are bounded: a flood delays commands, but not DHCP.

#include <functional>
#include <memory>
#include <vector>

#include "control/requests/requests.h"
#include "domain/settings/control_settings.h"
#include "server/observer/observer_log.h"

namespace leasehold {

class Authenticator;

class ControlServer {
  public:
    /// Sockets that are open, but do not accept connections yet.
    struct Opened;

    /// The server's threads call `frontend` and `authenticator`, which must outlive it.
    ControlServer(ControlledFrontend& frontend, Authenticator& authenticator, const Log& log);
    /// Waits briefly for answers that are still being sent.
    ~ControlServer();

    /// Opens the endpoints that are not open yet. If one fails, nothing has changed.
    Result<std::shared_ptr<Opened>> open(const std::vector<ControlSocketConfig>& endpoints);
    /// Switches to exactly these endpoints. A socket that was already open stays open.
    void use(const std::shared_ptr<Opened>& opened);
    /// Queues `change` for the config thread. open() must have succeeded once.
    void post_change(std::function<void()> change);

  private:
    class Loop;
    ControlledFrontend& frontend_;
    Authenticator& authenticator_;
    const Log& log_;
    std::unique_ptr<Loop> loop_;
};

}  // namespace leasehold
