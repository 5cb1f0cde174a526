#pragma once
// The DnsLookup that talks to real servers. It has no state, so any thread may use it.

#include <functional>
#include <memory>

#include "dns/lookup.h"
#include "server/dns/gss_keys.h"

namespace leasehold {

/// `keys` returns the frontend's GSS-TSIG keys, or nullptr while it starts.
std::unique_ptr<DnsLookup> make_dns_lookup(std::function<const GssKeys*()> keys);

}  // namespace leasehold
