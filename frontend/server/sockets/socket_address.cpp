#include "server/sockets/socket_address.h"

#include <algorithm>

#include "server/runtime/family_names.h"

namespace leasehold {

SocketAddress::SocketAddress(const Ip& ip, std::uint16_t port, unsigned interface_index) {
    if (ip.is_v4()) {
        bytes_.v4.sin_family = AF_INET;
        bytes_.v4.sin_port = htons(port);
        bytes_.v4.sin_addr.s_addr = htonl(ip.number());
        size_ = sizeof bytes_.v4;
        return;
    }
    bytes_.v6.sin6_family = AF_INET6;
    bytes_.v6.sin6_port = htons(port);
    std::ranges::copy(ip.bytes(), bytes_.v6.sin6_addr.s6_addr);
    if (is_link_local(ip)) bytes_.v6.sin6_scope_id = interface_index;
    size_ = sizeof bytes_.v6;
}

int domain_of(Family family) { return family == Family::V4 ? AF_INET : AF_INET6; }

Ip ip_of(const in_addr& address) { return Ip::v4(ntohl(address.s_addr)); }
Ip ip_of(const in6_addr& address) { return Ip::from_bytes(address.s6_addr).value(); }

std::optional<Ip> ip_of(const sockaddr* address) {
    if (address == nullptr) return std::nullopt;
    if (address->sa_family == AF_INET) {
        return ip_of(reinterpret_cast<const sockaddr_in*>(address)->sin_addr);
    }
    if (address->sa_family != AF_INET6) return std::nullopt;
    return ip_of(reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr);
}

bool is_link_local(const Ip& address) {
    const ByteView bytes = address.bytes();
    return !address.is_v4() && bytes[0] == 0xfe && (bytes[1] & 0xc0) == 0x80;
}

bool is_multicast6(const Ip& address) { return !address.is_v4() && address.bytes()[0] == 0xff; }

}  // namespace leasehold
