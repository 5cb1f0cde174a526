#pragma once
// A lease's user_context is a JSON map that tools write. The server keeps what relays said in it,
// as Kea does: {"ISC": {"relay-agent-info": …}} in DHCPv4, {"ISC": {"relay-info": …}} in DHCPv6.

#include <string>

namespace leasehold {

/// `context` with the relay information of `relayed` in place of its own. `relayed` has nothing
/// but such information; if it is empty, the information is removed. A context that needs no
/// change, is no JSON map, or is nested more than 200 deep is returned as it is.
std::string with_relay_information(const std::string& context, const std::string& relayed);

}  // namespace leasehold
