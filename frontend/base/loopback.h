#pragma once
// The addresses and the name that reach only this host. Pure functions.

#include <string_view>

#include "base/ip.h"

namespace leasehold {

/// RFC 1122 §3.2.1.3, RFC 4291 §2.5.3.
inline bool is_loopback(const Ip& address) {
    return address.is_v4() ? address.bytes()[0] == 127 : address == Ip::from_text("::1").value();
}

/// True for a loopback address, and for "localhost" (RFC 6761 §6.3). Other names are not resolved.
inline bool is_loopback_host(std::string_view host) {
    const auto address = Ip::from_text(host);
    return address ? is_loopback(*address) : host == "localhost";
}

}  // namespace leasehold
