#pragma once
// The DnsLookup that talks to real servers, over TCP. One thread uses it at a time.

#include <memory>

#include "dns/lookup.h"

namespace leasehold {

std::unique_ptr<DnsLookup> make_dns_lookup();

}  // namespace leasehold
