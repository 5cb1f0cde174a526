#pragma once
// The state of a shared address as one frontend sees it, for the status, health and metrics.

#include <string>

#include "base/ip.h"
#include "base/time.h"

namespace leasehold {

struct SharedAddressStatus {
    Ip address;
    std::string holder = {};  ///< empty: no frontend holds it
    Duration vacant_for = {};
    /// The hardware address of a host that answers for the address, but is no holder that this
    /// frontend knows of.
    std::string stranger = {};
    bool has_able_frontend = true;  ///< some frontend could hold it
};

}  // namespace leasehold
