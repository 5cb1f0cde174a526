#pragma once
// A DHCPv4 server without state, which shows what the packets alone cost. It understands only the
// messages of dhcpload. One thread.

#include "base/ip.h"
#include "base/result.h"

namespace leasehold::load {

/// Answers DISCOVER with OFFER and REQUEST with ACK at `local`, until a signal ends the process.
/// Prints "serves" when it is ready. Returns only if the socket fails.
Result<void> echo(const Ip& local);

}  // namespace leasehold::load
