// Reads interfaces and addresses from the kernel by rtnetlink(7). getifaddrs() cannot read a single
// interface, omits the flags of IPv6 addresses, and takes quadratic time.

// Include these first, so that Linux's own headers skip the definitions that they have.
#include <net/if.h>
#include <net/if_arp.h>

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <map>
#include <utility>

#include "cluster/sharing/address_holders.h"
#include "server/sockets/interfaces.h"
#include "server/sockets/netlink.h"
#include "server/sockets/socket_address.h"
#include "threads/descriptor.h"

namespace leasehold {

namespace {

using InterfacesByIndex = std::map<unsigned, Interface>;

constexpr auto kCannotList = "cannot list the network interfaces";
/// A dump that a change interrupts may lack entries, and is repeated up to so many times.
constexpr unsigned kDumpsMax = 10;

void add_link(ByteView message, InterfacesByIndex& all) {
    const auto link = netlink_header<ifinfomsg>(message);
    if (!link) return;
    const ByteView name = netlink_attribute(message.subspan(sizeof *link), IFLA_IFNAME);
    if (name.empty()) return;
    Interface& one = all[static_cast<unsigned>(link->ifi_index)];
    one.name = to_string(name.first(name.size() - 1));  // without the closing zero
    one.index = static_cast<unsigned>(link->ifi_index);
    one.up = (link->ifi_flags & IFF_UP) != 0;
    one.carrier = (link->ifi_flags & IFF_RUNNING) != 0;
    one.loopback = (link->ifi_flags & IFF_LOOPBACK) != 0;
    one.ethernet = link->ifi_type == ARPHRD_ETHER;
    one.hardware = to_bytes(netlink_attribute(message.subspan(sizeof *link), IFLA_ADDRESS));
    one.has_broadcast = (link->ifi_flags & IFF_BROADCAST) != 0;
}

void add_address(ByteView message, Family family, InterfacesByIndex& all) {
    const auto about = netlink_header<ifaddrmsg>(message);
    if (!about || about->ifa_family != domain_of(family)) return;
    const auto found = all.find(about->ifa_index);
    const ByteView attributes = message.subspan(sizeof *about);
    // On a point-to-point link IFA_ADDRESS is the other end.
    const ByteView local = netlink_attribute(attributes, IFA_LOCAL);
    const auto address =
        Ip::from_bytes(local.empty() ? netlink_attribute(attributes, IFA_ADDRESS) : local);
    if (found == all.end() || !address) return;
    const auto times = netlink_header<ifa_cacheinfo>(netlink_attribute(attributes, IFA_CACHEINFO));
    if (times && seconds(times->ifa_valid) <= AddressHolders::kLifetime) return;
    Interface& one = found->second;
    if (family == Family::V6) {
        if ((about->ifa_flags & (IFA_F_TEMPORARY | IFA_F_DADFAILED)) != 0) return;
        const bool tentative = (about->ifa_flags & IFA_F_TENTATIVE) != 0;
        (tentative ? one.tentative : one.addresses).push_back(*address);
        one.settles = one.settles || tentative;
        return;
    }
    one.addresses.push_back(*address);
    // The kernel takes the last address of a network for its broadcast whether it is set or not;
    // networks of one and two addresses have none (RFC 3021).
    if (one.has_broadcast && about->ifa_prefixlen < 31) {
        one.broadcasts.push_back(Ip::v4(address->number() | ~0U >> about->ifa_prefixlen));
    }
}

struct LinkRequest {
    ifinfomsg link{};
    // Statistics are most of the work of a dump.
    rtattr attribute{sizeof(rtattr) + sizeof(std::uint32_t), IFLA_EXT_MASK};
    std::uint32_t mask = RTEXT_FILTER_SKIP_STATS;
};

/// Reads one interface, or all if `index` is 0.
Result<std::vector<Interface>> read_from_kernel(Family family, unsigned index) {
    const Descriptor socket = open_netlink();
    if (socket.number() < 0) return system_error(kCannotList);
    // Kernels before 4.20 refuse this, and then send the addresses of all interfaces.
    set_option(socket, SOL_NETLINK, NETLINK_GET_STRICT_CHK, 1);
    constexpr std::uint16_t kDump = NLM_F_DUMP, kSingle = NLM_F_ACK;
    LinkRequest links;
    links.link.ifi_index = static_cast<int>(index);
    ifaddrmsg addresses{};
    addresses.ifa_family = static_cast<std::uint8_t>(domain_of(family));
    addresses.ifa_index = index;
    InterfacesByIndex found;
    for (unsigned dumps = 0; dumps < kDumpsMax; ++dumps) {
        found.clear();
        const auto first =
            ask_kernel(socket, {RTM_GETLINK, index == 0 ? kDump : kSingle, bytes_of_struct(links)},
                       kCannotList, [&](ByteView one) { add_link(one, found); });
        if (!first) return std::unexpected(first.error());
        const auto second =
            ask_kernel(socket, {RTM_GETADDR, kDump, bytes_of_struct(addresses)}, kCannotList,
                       [&](ByteView one) { add_address(one, family, found); });
        if (!second) return std::unexpected(second.error());
        if (*first && *second) break;
    }
    std::vector<Interface> all;
    all.reserve(found.size());
    for (auto& [its_index, one] : found) all.push_back(std::move(one));
    return all;
}

}  // namespace

Result<std::vector<Interface>> read_interfaces(Family family) {
    return read_from_kernel(family, 0);
}

Result<std::optional<Interface>> read_interface(Family family, unsigned index) {
    return read_from_kernel(family, index).transform([](std::vector<Interface> found) {
        return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
    });
}

}  // namespace leasehold
