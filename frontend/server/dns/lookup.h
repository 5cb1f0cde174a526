#pragma once
// The DnsLookup that talks to real servers. It has no state, so any thread may use it.

#include <memory>

#include "dns/lookup.h"

namespace leasehold {

std::unique_ptr<DnsLookup> make_dns_lookup();

}  // namespace leasehold
