#pragma once
// Decides which DHCPv4 messages packet-hook is asked about, and applies its verdict. Pure.

#include <memory>

#include "domain/exchange.h"

namespace leasehold {

/// The client's subnet. If classes close all subnets of its link, the first of those, because a
/// verdict may open one. nullptr: the link has no subnet here.
const Subnet* subnet_of_link(const Request4& request);

/// True if the hook, which must be configured, is asked about this message.
bool needs_verdict(const Request4& request);

/// Gives the request its verdict, and reads it again if necessary. It may then have a new question
/// for the hosts databases. The errors are those of read_request4().
Result<void> apply_verdict(Request4& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers);

}  // namespace leasehold
