#pragma once
// Tells whether a client's subnet is known before the client is classified. A pure function.

#include "domain/config.h"

namespace leasehold {

/// False if classes or reservations could change the client's subnet or its identity. `select` is
/// called with a Config::SubnetTest, and must try it on each subnet before that subnet's guard.
template <class Select>
bool is_on_plain_link(const Config& config, const Select& select) {
    bool is_plain = !config.replaces_client_id;
    select([&is_plain](const Subnet& subnet) {
        is_plain = is_plain && subnet.classes.empty() && !subnet.network;
        return true;
    });
    return is_plain;
}

}  // namespace leasehold
