#pragma once
// A packet socket for DHCPv4 on one Ethernet interface. It receives broadcasts, and reaches clients
// that have no address yet by their hardware addresses (RFC 2131 §4.1). This class builds the IP
// and UDP headers, and the kernel the Ethernet header. Sending is thread-safe.

#include <atomic>
#include <cstdint>

#include "server/runtime/datagram.h"
#include "server/sockets/interfaces.h"
#include "server/sockets/receive_batch.h"
#include "threads/descriptor.h"

namespace leasehold {

class RawSocket4 {
  public:
    /// Error: not allowed (CAP_NET_RAW), or the interface is gone.
    static Result<RawSocket4> open(const Interface& interface, std::uint16_t port);

    int descriptor() const { return descriptor_.number(); }
    /// Reads up to kDatagramsAtOnce packets without blocking. Their local address is the
    /// interface's first served one. A frame addressed to this host alone counts as a unicast to
    /// that address.
    Received receive();
    /// Sends to outgoing.link_destination, or as an Ethernet broadcast if that is not set.
    Result<void> send(const Outgoing& outgoing) const;

    RawSocket4(RawSocket4&& other) noexcept;

  private:
    RawSocket4(Descriptor descriptor, Interface interface, std::uint16_t port);

    Descriptor descriptor_;
    Interface interface_;
    std::uint16_t port_;
    ReceiveBatch batch_;
    mutable std::atomic<std::uint16_t> identification_{0};
};

}  // namespace leasehold
