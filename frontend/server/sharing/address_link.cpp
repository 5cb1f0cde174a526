#include "server/sharing/address_link.h"

// Include these first, so that Linux's own headers skip the definitions that they have.
#include <net/ethernet.h>
#include <net/if.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>

#include <linux/filter.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "cluster/sharing/address_holders.h"
#include "codec/frames/neighbours.h"
#include "codec/packet6.h"
#include "config/document/value.h"
#include "server/runtime/capabilities.h"
#include "server/runtime/family_names.h"
#include "server/sockets/host_interfaces.h"
#include "server/sockets/netlink.h"
#include "server/sockets/socket_address.h"

namespace leasehold {
namespace {

constexpr auto kLifetimeSeconds =
    static_cast<std::uint32_t>(AddressHolders::kLifetime.us / seconds(1).us);
/// The host's own routes have lower metrics, so they win.
constexpr std::uint32_t kSharedRouteMetric = 67'000;

Result<unsigned> index_for(const SharedAddress& shared) {
    if (!shared.interface.empty()) {
        if (const unsigned index = if_nametoindex(shared.interface.c_str())) return index;
        return fail("this host has no interface " + shared.interface);
    }
    return host_interfaces().and_then([&](const auto& all) -> Result<unsigned> {
        for (const HostInterface& one : all) {
            const auto has_it = [&](const Prefix& own) {
                return own.address != shared.address &&
                       own.address.is_v4() == shared.address.is_v4() &&
                       Prefix{first_of_network(own.address, own.length), own.length}.contains(
                           shared.address);
            };
            if (std::ranges::any_of(one.networks, has_it)) return one.index;
        }
        return fail(
            "no interface of this host is in its network. Correct it, or add 'dev INTERFACE'");
    });
}

Result<Interface> usable_interface(const Ip& address, unsigned index) {
    const auto found = read_interface(family_of(address), index);
    if (!found) return std::unexpected(found.error());
    if (!*found) return fail("its interface was removed");
    const Interface& one = **found;
    if (!one.up || !one.carrier) return fail(one.name + (one.up ? " has no carrier" : " is down"));
    if (!address.is_v4() && one.ethernet && one.addresses.empty()) {
        return fail(one.name + " has no IPv6 address, not even a link-local one");
    }
    return one;
}

sockaddr_ll arp_broadcast_on(const Interface& interface) {
    sockaddr_ll address{};
    address.sll_family = AF_PACKET;
    address.sll_protocol = htons(ETH_P_ARP);
    address.sll_ifindex = static_cast<int>(interface.index);
    address.sll_halen = ETH_ALEN;
    std::ranges::fill_n(address.sll_addr, ETH_ALEN, 0xff);
    return address;
}

/// It receives only messages whose sender has the address.
bool set_up_arp(const Descriptor& socket, const Interface& interface, const Ip& address) {
    constexpr std::uint32_t kSenderOffset = 14;
    std::array<sock_filter, 4> filter{{{BPF_LD | BPF_W | BPF_ABS, 0, 0, kSenderOffset},
                                       {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, address.number()},
                                       {BPF_RET | BPF_K, 0, 0, ~0U},
                                       {BPF_RET | BPF_K, 0, 0, 0}}};
    const sock_fprog program{filter.size(), filter.data()};
    const sockaddr_ll place = arp_broadcast_on(interface);
    return setsockopt(socket.number(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) ==
               0 &&
           bind(socket.number(), reinterpret_cast<const sockaddr*>(&place), sizeof place) == 0;
}

/// Neighbours accept only messages with the largest hop limit (RFC 4861 §7.1).
bool set_up_discovery(const Descriptor& socket, const Interface& interface) {
    icmp6_filter filter{};
    ICMP6_FILTER_SETBLOCKALL(&filter);
    ICMP6_FILTER_SETPASS(ND_NEIGHBOR_ADVERT, &filter);
    return setsockopt(socket.number(), IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter) == 0 &&
           setsockopt(socket.number(), SOL_SOCKET, SO_BINDTODEVICE, interface.name.c_str(),
                      static_cast<socklen_t>(interface.name.size())) == 0 &&
           set_option(socket, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, 255) &&
           set_option(socket, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0);
}

Result<Descriptor> open_for_neighbours(const Interface& interface, const Ip& address) {
    if (!interface.ethernet) return Descriptor(-1);
    constexpr int kFlags = SOCK_NONBLOCK | SOCK_CLOEXEC;
    Descriptor socket(address.is_v4() ? ::socket(AF_PACKET, SOCK_DGRAM | kFlags, 0)
                                      : ::socket(AF_INET6, SOCK_RAW | kFlags, IPPROTO_ICMPV6));
    if (socket.number() >= 0 && (address.is_v4() ? set_up_arp(socket, interface, address)
                                                 : set_up_discovery(socket, interface))) {
        return socket;
    }
    return system_error("cannot listen to the neighbours on " + interface.name);
}

}  // namespace

AddressLink::AddressLink(SharedAddress shared, unsigned number, Interface interface,
                         Descriptor neighbours)
    : shared_(std::move(shared)),
      number_(number),
      interface_(std::move(interface)),
      neighbours_(std::move(neighbours)),
      netlink_(open_netlink()) {}

Result<AddressLink> AddressLink::open(const SharedAddress& shared, unsigned number) {
    if (!may_change_addresses()) {
        return fail(
            "it lacks CAP_NET_ADMIN or CAP_NET_RAW. docs/operate/shared-addresses.md says how to "
            "grant them");
    }
    auto interface = check_host(shared.address)
                         .and_then([&] { return index_for(shared); })
                         .and_then(std::bind_front(usable_interface, shared.address));
    if (!interface) return std::unexpected(interface.error());
    auto neighbours = open_for_neighbours(*interface, shared.address);
    if (!neighbours) return std::unexpected(neighbours.error());
    return AddressLink(shared, number, std::move(*interface), std::move(*neighbours));
}

Result<void> AddressLink::check() const {
    const auto now = usable_interface(shared_.address, interface_.index);
    if (!now) return std::unexpected(now.error());
    if (now->name == interface_.name && now->hardware == interface_.hardware) return {};
    return fail(interface_.name + " has changed");
}

Result<void> AddressLink::check_host(const Ip& address) {
    const auto all = read_interfaces(family_of(address));
    if (!all) return std::unexpected(all.error());
    for (const Interface& one : *all) {
        if (std::ranges::contains(one.addresses, address) ||
            std::ranges::contains(one.tentative, address)) {
            return fail("this host already has it on " + one.name +
                        ". Choose a free address, or remove it there");
        }
    }
    return {};
}

/// The address has no network of its own, and in IPv6 it is deprecated. So the host's other
/// connections, which must outlast it, do not take it as their source.
Result<void> AddressLink::change_address(std::uint16_t type) const {
    const Ip& address = shared_.address;
    ifaddrmsg header{};
    header.ifa_family = static_cast<std::uint8_t>(domain_of(family_of(address)));
    header.ifa_prefixlen = static_cast<std::uint8_t>(address.bytes().size() * 8);
    header.ifa_flags = address.is_v4() ? 0 : IFA_F_NODAD;
    header.ifa_index = interface_.index;
    ifa_cacheinfo times{};
    times.ifa_valid = kLifetimeSeconds;
    Bytes body = to_bytes(bytes_of_struct(header));
    add_netlink_attribute(body, IFA_LOCAL, address.bytes());
    add_netlink_attribute(body, IFA_ADDRESS, address.bytes());
    add_netlink_attribute(body, IFA_CACHEINFO, bytes_of_struct(times));
    const std::uint16_t flags =
        type == RTM_NEWADDR ? NLM_F_ACK | NLM_F_CREATE | NLM_F_REPLACE : NLM_F_ACK;
    return ask_kernel(netlink_, {type, flags, body}, "cannot add it to " + interface_.name)
        .transform([](bool) {});
}

/// A route of IPv4 ends with its source address, and one of IPv6 expires.
Result<void> AddressLink::add_route(const Prefix& to, const std::optional<Ip>& gateway) const {
    rtmsg header{};
    header.rtm_family = static_cast<std::uint8_t>(domain_of(family_of(to.address)));
    header.rtm_dst_len = to.length;
    header.rtm_table = RT_TABLE_MAIN;
    header.rtm_protocol = RTPROT_STATIC;
    header.rtm_scope = gateway ? RT_SCOPE_UNIVERSE : RT_SCOPE_LINK;
    header.rtm_type = RTN_UNICAST;
    Bytes body = to_bytes(bytes_of_struct(header));
    add_netlink_attribute(body, RTA_DST, to.address.bytes());
    add_netlink_attribute(body, RTA_OIF, bytes_of_struct(interface_.index));
    add_netlink_attribute(body, RTA_PREFSRC, shared_.address.bytes());
    add_netlink_attribute(body, RTA_PRIORITY, bytes_of_struct(kSharedRouteMetric + number_));
    if (gateway) add_netlink_attribute(body, RTA_GATEWAY, gateway->bytes());
    if (!to.address.is_v4())
        add_netlink_attribute(body, RTA_EXPIRES, bytes_of_struct(kLifetimeSeconds));
    return ask_kernel(netlink_, {RTM_NEWROUTE, NLM_F_ACK | NLM_F_CREATE | NLM_F_REPLACE, body},
                      "cannot add the route to " + to.text())
        .transform([](bool) {});
}

Result<void> AddressLink::add() const {
    auto added = change_address(RTM_NEWADDR);
    if (added && shared_.network) added = add_route(*shared_.network, std::nullopt);
    if (added && shared_.gateway) {
        added = add_route({shared_.address.is_v4() ? Ip() : kUnspecified6, 0}, shared_.gateway);
    }
    return added;
}

/// If this fails, the address is gone already, or expires soon.
void AddressLink::remove() const { (void)change_address(RTM_DELADDR); }

Result<void> AddressLink::send(ByteView message, const Ip& group) const {
    if (neighbours_.number() < 0) return {};
    const sockaddr_ll everybody = arp_broadcast_on(interface_);
    const SocketAddress members(group, 0, interface_.index);
    const auto sent = shared_.address.is_v4()
                          ? sendto(neighbours_.number(), message.data(), message.size(), 0,
                                   reinterpret_cast<const sockaddr*>(&everybody), sizeof everybody)
                          : sendto(neighbours_.number(), message.data(), message.size(), 0,
                                   members.get(), members.size());
    if (sent >= 0 || errno == ENOBUFS || errno == EAGAIN) return {};
    return system_error("cannot reach the neighbours on " + interface_.name);
}

Result<void> AddressLink::probe() const {
    // The solicited-node group (RFC 4291 §2.7.1).
    Reader last(shared_.address.bytes().last(4));
    const Ip group = Ip::from_text("ff02::1:ff00:0")->plus(last.u32() & 0xffffffU);
    return send(encode_address_probe(shared_.address, interface_.hardware), group);
}

Result<void> AddressLink::announce() const {
    return send(encode_address_announcement(shared_.address, interface_.hardware),
                *Ip::from_text("ff02::1"));
}

std::optional<std::string> AddressLink::read_neighbour() const {
    constexpr unsigned kReadsMax = 1000;
    std::optional<std::string> neighbour;
    std::array<std::uint8_t, 128> buffer{};
    for (unsigned reads = 0; reads < kReadsMax && neighbours_.number() >= 0; ++reads) {
        const auto size = recv(neighbours_.number(), buffer.data(), buffer.size(), 0);
        if (size < 0) break;
        const auto owner =
            owner_of_address(shared_.address, {buffer.data(), static_cast<std::size_t>(size)});
        if (owner && !equal(*owner, interface_.hardware)) {
            neighbour = owner->empty() ? "of unknown hardware address" : to_hex(*owner, ':');
        }
    }
    return neighbour;
}

}  // namespace leasehold
