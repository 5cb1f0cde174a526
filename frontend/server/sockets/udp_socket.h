#pragma once
// A UDP socket for DHCP, of either family. A link socket receives the broadcasts or multicasts on
// one interface. An address socket receives unicasts to one address, from any interface. Sending is
// thread-safe.

#include <cstdint>
#include <span>
#include <vector>

#include "server/runtime/datagram.h"
#include "server/sockets/interfaces.h"
#include "server/sockets/receive_batch.h"
#include "threads/descriptor.h"

namespace leasehold {

class UdpSocket {
  public:
    /// Opens a link socket. In IPv4 it receives broadcasts, and attributes them to the interface's
    /// first address. In IPv6 it receives multicasts to servers (RFC 9915 §7.1) and link-local
    /// unicasts, and attributes them to the first global address, if any. `interface` must have an
    /// address.
    static Result<UdpSocket> for_link(const Interface& interface, std::uint16_t port);
    /// Opens a socket for unicasts to `address`, which belongs to the interface.
    static Result<UdpSocket> for_address(const Interface& interface, const Ip& address,
                                         std::uint16_t port);
    /// The same for an address that the interface has only at times. Of several such sockets on
    /// one host, the newest receives.
    static Result<UdpSocket> for_shared_address(const Interface& interface, const Ip& address,
                                                std::uint16_t port);
    /// Fails if any socket, even this process's, covers one of the interface's addresses
    /// (port_check.h).
    static Result<void> check_alone(const Interface& interface, std::uint16_t port);

    int descriptor() const { return descriptor_.number(); }
    const Ip& address() const { return address_; }
    /// Reads up to kDatagramsAtOnce datagrams without blocking.
    Received receive();
    /// Sends up to kDatagramsAtOnce datagrams by this interface, or by the kernel's routes if the
    /// index is 0. Returns an error for each one that fails. The source is address(), except on an
    /// IPv6 link socket, where the kernel chooses it (RFC 6724). Datagrams that wait for an
    /// unresponsive neighbour never delay others.
    std::vector<Error> send(std::span<const Outgoing> all, unsigned interface_index) const;

  private:
    UdpSocket(Descriptor descriptor, const Interface& interface, const Ip& address,
              std::uint16_t port, bool on_link);

    /// A socket with this one's port and an empty send buffer, which receives nothing.
    Result<Descriptor> open_spare() const;

    /// The destination and interface of a received datagram, as the kernel reports them.
    struct Place {
        Ip destination;
        unsigned interface_index = 0;
        bool unicast = false;
    };
    std::optional<Place> place_of(std::size_t at) const;
    /// Returns nullopt if the datagram was sent to an address that is not served.
    std::optional<Ip> destination_of(const Place& place) const;

    Descriptor descriptor_;
    std::string interface_;
    unsigned interface_index_;
    Ip address_;
    std::uint16_t port_;
    bool on_link_;
    ReceiveBatch batch_;
};

}  // namespace leasehold
