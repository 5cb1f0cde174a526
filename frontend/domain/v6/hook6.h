#pragma once
// Decides which DHCPv6 messages RADIUS and packet-hook are asked about, and applies their verdict.
// v4/hook4.h describes the functions. Pure.

#include <memory>

#include "domain/hooks/hook_settings.h"
#include "domain/v6/request6.h"

namespace leasehold {

const Subnet* subnet_of_link(const Request6& request);
bool needs_verdict(const Request6& request, Authority authority);
Result<void> apply_verdict(Request6& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers);

}  // namespace leasehold
