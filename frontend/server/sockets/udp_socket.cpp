#include "server/sockets/udp_socket.h"

#include <net/if.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include "base/check.h"
#include "cluster/member.h"
#include "codec/packet6.h"
#include "server/runtime/family_names.h"
#include "server/sockets/socket_address.h"

namespace leasehold {

namespace {

struct Binding {
    Ip address;                     ///< 0.0.0.0 or ::: any
    const Interface* on = nullptr;  ///< nullptr: any interface
    bool shared = true;             ///< sets SO_REUSEADDR
    bool is_absent = false;         ///< it may bind, and send, while the host lacks the address
};

bool set_up(const Descriptor& socket, Family family) {
    const bool done = family == Family::V4
                          ? set_option(socket, IPPROTO_IP, IP_PKTINFO, 1) &&
                                set_option(socket, SOL_SOCKET, SO_BROADCAST, 1)
                          : set_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 1) &&
                                set_option(socket, IPPROTO_IPV6, IPV6_RECVPKTINFO, 1);
    return done && set_option(socket, SOL_SOCKET, SO_TIMESTAMPNS, 1);
}

/// Opens a bound UDP socket. An address gets only one: SO_REUSEPORT would not spread a relay's
/// messages over several, because they all have one source.
Result<Descriptor> bind_udp(const Binding& binding, std::uint16_t port) {
    const Family family = family_of(binding.address);
    Descriptor socket(::socket(domain_of(family), SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const int number = socket.number();
    if (number < 0)
        return system_error("cannot make a UDP socket of " + std::string(name_of(family)));
    if (!set_up(socket, family)) return system_error("cannot set up a UDP socket");
    enlarge_receive_buffer(socket);
    const std::string interface = binding.on == nullptr ? "" : binding.on->name;
    const std::string where =
        Endpoint{binding.address, port}.text() + (interface.empty() ? "" : " on " + interface);
    if (!interface.empty() && setsockopt(number, SOL_SOCKET, SO_BINDTODEVICE, interface.c_str(),
                                         static_cast<socklen_t>(interface.size())) != 0) {
        return system_error("cannot bind a UDP socket to interface " + interface);
    }
    if (binding.shared) set_option(socket, SOL_SOCKET, SO_REUSEADDR, 1);
    if (binding.is_absent &&
        !(family == Family::V4 ? set_option(socket, IPPROTO_IP, IP_TRANSPARENT, 1)
                               : set_option(socket, IPPROTO_IPV6, IPV6_TRANSPARENT, 1))) {
        return system_error("cannot listen on " + where);
    }
    const SocketAddress address(binding.address, port,
                                binding.on == nullptr ? 0 : binding.on->index);
    if (bind(number, address.get(), address.size()) == 0) return socket;
    if (errno == EADDRINUSE) {
        return fail("cannot listen on " + where + ": another DHCP server does; stop it first");
    }
    if (errno == EACCES) {
        return fail("cannot listen on " + where +
                    ": run as root, or give the program CAP_NET_BIND_SERVICE and CAP_NET_RAW");
    }
    return system_error("cannot listen on " + where);
}

/// Joins the DHCPv6 multicast groups. Relays may send to all servers of a site (RFC 9915 §7.1).
Result<void> join_groups(const Descriptor& socket, const Interface& interface) {
    for (const Ip& group : {kAllRelaysAndServers6, kAllServers6}) {
        ipv6_mreq wanted{};
        std::ranges::copy(group.bytes(), wanted.ipv6mr_multiaddr.s6_addr);
        wanted.ipv6mr_interface = interface.index;
        if (setsockopt(socket.number(), IPPROTO_IPV6, IPV6_JOIN_GROUP, &wanted, sizeof wanted) !=
            0) {
            return system_error("cannot join " + group.text() + " on " + interface.name);
        }
    }
    return {};
}

/// Room for one control message with an in_pktinfo or in6_pktinfo, aligned as the kernel wants it.
union PacketInfoSpace {
    cmsghdr align;
    std::array<char, CMSG_SPACE(sizeof(in6_pktinfo))> bytes;
};

template <class Info>
void put_control(msghdr& header, PacketInfoSpace& space, int level, int type, const Info& info) {
    header.msg_control = space.bytes.data();
    header.msg_controllen = CMSG_SPACE(sizeof info);
    cmsghdr* control = CMSG_FIRSTHDR(&header);
    control->cmsg_level = level;
    control->cmsg_type = type;
    control->cmsg_len = CMSG_LEN(sizeof info);
    std::memcpy(CMSG_DATA(control), &info, sizeof info);
}

/// Sets the outgoing interface and the source address. With 0 or ::, the kernel chooses.
void put_packet_info(msghdr& header, PacketInfoSpace& space, unsigned interface_index,
                     const Ip& source) {
    if (source.is_v4()) {
        in_pktinfo info{};
        info.ipi_ifindex = static_cast<int>(interface_index);
        info.ipi_spec_dst.s_addr = htonl(source.number());
        return put_control(header, space, IPPROTO_IP, IP_PKTINFO, info);
    }
    in6_pktinfo info{};
    info.ipi6_ifindex = interface_index;
    std::ranges::copy(source.bytes(), info.ipi6_addr.s6_addr);
    put_control(header, space, IPPROTO_IPV6, IPV6_PKTINFO, info);
}

/// The local address for packets from the link, which selects the subnet of the clients there.
Ip address_on_link(const Interface& interface) {
    const auto global = std::ranges::find_if_not(interface.addresses, is_link_local);
    return global == interface.addresses.end() ? interface.addresses.front() : *global;
}

}  // namespace

UdpSocket::UdpSocket(Descriptor descriptor, const Interface& interface, const Ip& address,
                     std::uint16_t port, bool on_link)
    : descriptor_(std::move(descriptor)),
      interface_(interface.name),
      interface_index_(interface.index),
      address_(address),
      port_(port),
      on_link_(on_link),
      // A chain of relay agents may fill a datagram.
      batch_(address.is_v4() ? kDatagramMax : kMessageSizeMax6) {}

Result<UdpSocket> UdpSocket::for_link(const Interface& interface, std::uint16_t port) {
    const Ip own = address_on_link(interface);
    auto bound = bind_udp({own.is_v4() ? Ip() : kUnspecified6, &interface}, port);
    if (!bound) return std::unexpected(bound.error());
    if (!own.is_v4()) {
        if (auto joined = join_groups(*bound, interface); !joined) {
            return std::unexpected(joined.error());
        }
    }
    return UdpSocket(std::move(*bound), interface, own, port, true);
}

Result<UdpSocket> UdpSocket::for_address(const Interface& interface, const Ip& address,
                                         std::uint16_t port) {
    auto bound = bind_udp({address}, port);
    if (!bound) return std::unexpected(bound.error());
    return UdpSocket(std::move(*bound), interface, address, port, false);
}

Result<UdpSocket> UdpSocket::for_shared_address(const Interface& interface, const Ip& address,
                                                std::uint16_t port) {
    return bind_udp({.address = address, .is_absent = true}, port).transform([&](Descriptor bound) {
        return UdpSocket(std::move(bound), interface, address, port, false);
    });
}

Result<void> UdpSocket::check_alone(const Interface& interface, std::uint16_t port) {
    for (const Ip& address : interface.addresses) {
        const auto alone = bind_udp({address, &interface, false}, port);
        if (!alone) return std::unexpected(alone.error());
    }
    return {};
}

std::optional<UdpSocket::Place> UdpSocket::place_of(std::size_t at) const {
    if (address_.is_v4()) {
        const auto info = batch_.control<in_pktinfo>(at, IPPROTO_IP, IP_PKTINFO);
        if (!info) return std::nullopt;
        return Place{ip_of(info->ipi_addr), static_cast<unsigned>(info->ipi_ifindex),
                     info->ipi_addr.s_addr == info->ipi_spec_dst.s_addr};
    }
    const auto info = batch_.control<in6_pktinfo>(at, IPPROTO_IPV6, IPV6_PKTINFO);
    if (!info) return std::nullopt;
    const Ip destination = ip_of(info->ipi6_addr);
    return Place{destination, info->ipi6_ifindex, !is_multicast6(destination)};
}

std::optional<Ip> UdpSocket::destination_of(const Place& place) const {
    if (!on_link_) return place.destination;
    // Served addresses have their own sockets, which the kernel prefers, so this one is not served.
    if (place.unicast && !is_link_local(place.destination)) return std::nullopt;
    return place.destination.is_v4() ? Ip::v4(0xffffffff) : place.destination;
}

Received UdpSocket::receive() {
    const std::size_t count = batch_.receive(descriptor());
    Received received;
    for (std::size_t i = 0; i < count; ++i) {
        const auto place = place_of(i);
        const auto destination = place ? destination_of(*place) : std::nullopt;
        if (!destination) continue;
        // A sockaddr_in6 also holds a sockaddr_in, and has its port at the same offset.
        const auto source = batch_.source<sockaddr_in6>(i);
        const auto from = ip_of(reinterpret_cast<const sockaddr*>(&source));
        if (!from) continue;
        Arrival arrival{*from, ntohs(source.sin6_port), *destination, interface_, address_};
        if (!on_link_ && place->interface_index != interface_index_) {
            std::array<char, IF_NAMESIZE> name{};
            if_indextoname(place->interface_index, name.data());
            arrival.interface = name.data();
        }
        received.datagrams.push_back(
            {to_bytes(batch_.data(i)), std::move(arrival), batch_.arrived(i)});
    }
    return received;
}

/// Binds the spare to a multicast group that is reserved for documentation (RFC 6676), which nobody
/// joins. So it takes no datagram from the other sockets, and IP_PKTINFO chooses its source.
Result<Descriptor> UdpSocket::open_spare() const {
    const Ip group = Ip::from_text(address_.is_v4() ? "233.252.0.67" : "ff05::db8:0:547").value();
    // Binding to the interface avoids a conflict with a wildcard socket on another interface.
    Interface own;
    own.name = interface_;
    own.index = interface_index_;
    auto anywhere = bind_udp({group}, port_);
    return anywhere ? std::move(anywhere) : bind_udp({group, &own}, port_);
}

std::vector<Error> UdpSocket::send(std::span<const Outgoing> all, unsigned interface_index) const {
    check(all.size() <= kDatagramsAtOnce, "at most kDatagramsAtOnce datagrams are sent together");
    std::array<mmsghdr, kDatagramsAtOnce> messages{};
    std::array<SocketAddress, kDatagramsAtOnce> destinations{};
    std::array<iovec, kDatagramsAtOnce> vectors{};
    std::array<PacketInfoSpace, kDatagramsAtOnce> spaces{};
    const Ip source = on_link_ && !address_.is_v4() ? kUnspecified6 : address_;
    for (std::size_t i = 0; i < all.size(); ++i) {
        destinations[i] =
            SocketAddress(all[i].destination, all[i].destination_port, interface_index);
        vectors[i] = {const_cast<std::uint8_t*>(all[i].wire.data()), all[i].wire.size()};
        msghdr& header = messages[i].msg_hdr;
        header.msg_name = destinations[i].get();
        header.msg_namelen = destinations[i].size();
        header.msg_iov = &vectors[i];
        header.msg_iovlen = 1;
        put_packet_info(header, spaces[i], interface_index, source);
    }
    std::vector<Error> failed;
    std::optional<Descriptor> spare;
    bool spare_is_unused = false;
    for (std::size_t done = 0; done < all.size();) {
        const int sent = sendmmsg(spare ? spare->number() : descriptor(), messages.data() + done,
                                  static_cast<unsigned>(all.size() - done), MSG_NOSIGNAL);
        if (sent > 0) {
            done += static_cast<std::size_t>(sent);
            spare_is_unused = false;
            continue;
        }
        // A datagram counts against the send buffer while the kernel tries to resolve its next hop,
        // for three seconds if that fails. One absent neighbour can fill the buffer, and enough of
        // them fill one of any size. The kernel still sends what a closed socket has queued.
        if (errno == EAGAIN && !spare_is_unused) {
            if (auto opened = open_spare()) {
                spare = std::move(*opened);
                spare_is_unused = true;
                continue;
            }
            errno = EAGAIN;
        }
        // The first unsent datagram is the one that failed.
        const Outgoing& one = all[done++];
        failed.push_back(system_error("cannot send to " +
                                      Endpoint{one.destination, one.destination_port}.text() +
                                      " from " + address_.text() +
                                      (one.interface.empty() ? "" : " by " + one.interface))
                             .error());
    }
    return failed;
}

}  // namespace leasehold
