#pragma once
// Builds the kernel's filter for a raw socket: a classic BPF program over an IPv4 packet without
// its Ethernet header. It selects packets for the DHCP server, but does not validate them.

#include <linux/filter.h>

#include <cstdint>
#include <span>
#include <vector>

#include "base/ip.h"

namespace leasehold {

/// Accepts UDP packets for `port` that are sent to 255.255.255.255 or one of the first 1000
/// `broadcasts`, in a frame for this host or for all. Rejects outgoing packets, and later
/// fragments, which have no ports.
std::vector<sock_filter> raw_filter(std::span<const Ip> broadcasts, std::uint16_t port);

}  // namespace leasehold
