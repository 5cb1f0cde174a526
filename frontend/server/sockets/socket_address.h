#pragma once
// Addresses of both families as the kernel takes and gives them.

#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>
#include <optional>

#include "base/ip.h"
#include "codec/family.h"

namespace leasehold {

/// Zero bytes: of no family.
class SocketAddress {
  public:
    SocketAddress() = default;
    /// `interface_index`: of the link that a link-local address is on; others do without.
    SocketAddress(const Ip& ip, std::uint16_t port, unsigned interface_index = 0);

    const sockaddr* get() const { return &bytes_.any; }
    sockaddr* get() { return &bytes_.any; }
    socklen_t size() const { return size_; }

  private:
    union {
        sockaddr_in6 v6;
        sockaddr_in v4;
        sockaddr any;
    } bytes_{};
    socklen_t size_ = 0;
};

/// AF_INET or AF_INET6.
int domain_of(Family family);
/// Nothing: it is no address, or none of IP.
std::optional<Ip> ip_of(const sockaddr* address);
Ip ip_of(const in_addr& address);
Ip ip_of(const in6_addr& address);

/// RFC 4291 §2.5.6: it means something on one link alone, and many links have the same.
bool is_link_local(const Ip& address);
/// RFC 1122 §3.2.1.3, RFC 4291 §2.5.3.
bool is_loopback(const Ip& address);
/// RFC 4291 §2.7.
bool is_multicast6(const Ip& address);

}  // namespace leasehold
