#pragma once
// The addresses of a subnet that no host can have. Pure functions.

#include <string>
#include <vector>

#include "base/ip.h"
#include "domain/reservation.h"

namespace leasehold {

/// True for the subnet's first address, and in IPv4 for its last. But hosts use both addresses of a
/// point-to-point link (RFC 3021 §2.1, RFC 6164 §6).
inline bool is_unusable_end(const Prefix& subnet, const Ip& address) {
    const IpRange all{subnet.first(), subnet.last()};
    return all.size() > 2 && (address == all.first || (address.is_v4() && address == all.last));
}

/// For such an address: "192.0.2.255 is the broadcast address of 192.0.2.0/24".
inline std::string describe_unusable(const Ip& address, const Prefix& subnet) {
    const char* first = address.is_v4() ? "network address" : "routers' anycast address";
    return address.text() + " is the " + (address == subnet.first() ? first : "broadcast address") +
           " of " + subnet.text();
}

/// True if a router cannot number its links from the prefix that begins here (RFC 4291 §2.4).
inline bool is_undelegable(const Ip& first) {
    const auto octets = first.bytes();
    const bool is_link_local = octets[0] == 0xfe && (octets[1] & 0xc0U) == 0x80;
    return !first.is_v4() && (is_link_local || octets[0] == 0xff || first.is_unspecified());
}

inline std::string describe_undelegable(const Prefix& prefix) {
    return prefix.text() + " is a link-local, multicast or unspecified prefix";
}

inline std::vector<Ip> unusable_addresses_of(const Reservation& host, const Prefix& subnet) {
    std::vector<Ip> addresses;
    if (host.address) addresses.push_back(*host.address);
    for (const Prefix& prefix : host.prefixes) {
        if (prefix.length == 128) addresses.push_back(prefix.address);
    }
    std::erase_if(addresses, [&](const Ip& address) { return !is_unusable_end(subnet, address); });
    return addresses;
}

}  // namespace leasehold
