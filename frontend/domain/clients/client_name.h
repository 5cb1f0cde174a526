#pragma once
// The answer to option 81 or 39 while dhcp-ddns/enable-updates is false (RFC 4702 §4, RFC 4704
// §6). With DNS updates, dns_name.h makes the answer.

#include <string>

#include "codec/client_fqdn.h"

namespace leasehold {

/// Sets N, clears S, and sets O if the client asked for S. `name` is the lease's. `by_server`: the
/// name is reserved, or the server has qualified it.
ClientFqdn answer_to(ClientFqdn asked, const std::string& name, bool by_server);

}  // namespace leasehold
