#pragma once
// A UDP socket for DHCP: one hears an interface's link, that is what is sent to everybody there,
// another what is sent to an address, by whatever interface it comes. Both families have both; the
// family is that of the addresses. Sending is thread-safe.

#include <cstdint>
#include <span>
#include <vector>

#include "server/runtime/datagram.h"
#include "server/runtime/descriptor.h"
#include "server/sockets/interfaces.h"
#include "server/sockets/receive_batch.h"

namespace leasehold {

class UdpSocket {
  public:
    /// Hears broadcasts on the interface, which are taken as sent to its first address. Of IPv6:
    /// multicasts to servers (RFC 9915 §7.1), and what is sent to its link-local addresses; they
    /// are taken as heard by its first global address, if it has one. `interface` has an address.
    static Result<UdpSocket> for_link(const Interface& interface, std::uint16_t port);
    /// Hears what is sent to the address, which is one of the interface's.
    static Result<UdpSocket> for_address(const Interface& interface, const Ip& address,
                                         std::uint16_t port);
    /// Error: any socket, ours too, would hear one of the interface's addresses (port_check.h).
    static Result<void> check_alone(const Interface& interface, std::uint16_t port);

    int descriptor() const { return descriptor_.number(); }
    const Ip& address() const { return address_; }
    /// What has come, at most kBatchMax (never blocks).
    Received receive();
    /// By the interface with this index; 0: by the one that the kernel's routes choose. At most
    /// kBatchMax; tells of each that could not be sent. The source is address(); of IPv6 on the
    /// link the kernel chooses one that is valid where the datagram goes (RFC 6724).
    /// Datagrams that wait for a neighbour which does not answer never hold up others.
    std::vector<Error> send(std::span<const Outgoing> all, unsigned interface_index) const;

  private:
    UdpSocket(Descriptor descriptor, const Interface& interface, const Ip& address,
              std::uint16_t port, bool on_link);

    /// A socket with this one's port and an empty send buffer, which receives nothing.
    Result<Descriptor> open_spare() const;

    /// What the kernel says of where a datagram arrived.
    struct Place {
        Ip destination;
        unsigned interface_index = 0;
        bool unicast = false;
    };
    std::optional<Place> place_of(std::size_t at) const;
    /// Nothing: it was sent to an address that is not served.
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
