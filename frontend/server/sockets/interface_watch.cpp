#include "server/sockets/interface_watch.h"

// Include this first, so that Linux's own headers skip the definitions that it has.
#include <net/if.h>

#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <cerrno>

#include "server/sockets/netlink.h"

namespace leasehold {

Result<InterfaceWatch> InterfaceWatch::open() {
    const std::string what = "cannot watch the network interfaces";
    Descriptor socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, NETLINK_ROUTE));
    if (socket.number() < 0) return system_error(what);
    enlarge_receive_buffer(socket);
    sockaddr_nl address{};
    address.nl_family = AF_NETLINK;
    address.nl_groups = RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR;
    if (bind(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
        return system_error(what);
    }
    return InterfaceWatch(std::move(socket));
}

InterfaceEvents InterfaceWatch::take() {
    // Any remaining events wake the next poll.
    constexpr int kReadsMax = 20'000;
    Bytes buffer(kNetlinkDatagramMax);
    InterfaceEvents events;
    for (int reads = 0; reads < kReadsMax; ++reads) {
        const auto size = recv(socket_.number(), buffer.data(), buffer.size(), 0);
        if (size < 0 && errno != ENOBUFS) break;
        if (size < 0) {
            events.lost = true;
            continue;
        }
        for (const NetlinkMessage& message :
             netlink_messages({buffer.data(), static_cast<std::size_t>(size)})) {
            if (message.type == RTM_NEWLINK || message.type == RTM_DELLINK) {
                const auto link = netlink_header<ifinfomsg>(message.body);
                if (link) events.indexes.insert(static_cast<unsigned>(link->ifi_index));
            } else if (const auto address = netlink_header<ifaddrmsg>(message.body)) {
                events.indexes.insert(address->ifa_index);
            }
        }
    }
    return events;
}

}  // namespace leasehold
