#pragma once
// Decides which DHCPv4 messages RADIUS and packet-hook are asked about, and applies their verdict.
// Pure.

#include <memory>

#include "domain/exchange.h"
#include "domain/hooks/hook_settings.h"

namespace leasehold {

/// The client's subnet. If classes close all subnets of its link, the first of those, because a
/// verdict may open one. nullptr: the link has no subnet here.
const Subnet* subnet_of_link(const Request4& request);

/// True if this authority must still be asked about the message.
bool needs_verdict(const Request4& request, Authority authority);

/// Adds to the request's verdict, and reads it again if necessary. It may then have a new question
/// for the hosts databases. The errors are those of read_request4().
Result<void> apply_verdict(Request4& request, std::shared_ptr<const Verdict> verdict,
                           const ServerIdentifiers& identifiers);

}  // namespace leasehold
