#pragma once
// Decides which DHCPv6 messages packet-hook is asked about, and applies its verdict. v4/hook4.h
// describes the functions. Pure.

#include <memory>

#include "domain/v6/request6.h"

namespace leasehold {

const Subnet* subnet_of_link(const Request6& request);
bool needs_verdict(const Request6& request);
Result<void> apply_verdict(Request6& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers);

}  // namespace leasehold
