#pragma once
// The pages that a GET at the HTTP control socket shows, beside the commands: whether this frontend
// lives and serves, and what it counts.

#include <string_view>

#include "control/requests.h"

namespace leasehold {

struct MonitoringPage {
    std::string_view path;
    bool for_everybody;  ///< needs no password: load balancers and orchestrators have none
    HttpAnswer (*show)(ControlledFrontend& frontend);
    bool is_instant = false;  ///< asks the frontend nothing, so it need not wait for commands
};

/// `target`: as the request has it. nullptr: there is no such page.
const MonitoringPage* find_page(std::string_view target);

}  // namespace leasehold
