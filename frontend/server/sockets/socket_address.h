#pragma once
// Converts addresses of both families to and from the kernel's structs.

#include <netinet/in.h>
#include <sys/socket.h>

#include <cstdint>
#include <optional>

#include "base/ip.h"
#include "base/loopback.h"
#include "codec/family.h"

namespace leasehold {

/// A sockaddr_in or sockaddr_in6. The default value has size 0 and no family.
class SocketAddress {
  public:
    SocketAddress() = default;
    /// `interface_index` is the scope of a link-local address, and is ignored for others.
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
/// Returns nullopt for a null pointer, or a family other than IPv4 and IPv6.
std::optional<Ip> ip_of(const sockaddr* address);
Ip ip_of(const in_addr& address);
Ip ip_of(const in6_addr& address);

/// RFC 4291 §2.5.6. Such an address is unique only on its own link.
bool is_link_local(const Ip& address);
/// RFC 4291 §2.7.
bool is_multicast6(const Ip& address);

}  // namespace leasehold
