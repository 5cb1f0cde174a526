#pragma once
// Protects against cross-site requests. A browser lets any page that an operator visits send a
// request to the control socket, and adds the passwords that it remembers.

#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

/// Headers that browsers add, and that a page cannot omit or change. A missing header is empty.
struct BrowserHeaders {
    std::string_view host, origin;
    std::string_view fetch_site;  ///< Sec-Fetch-Site
};

/// The name or address in a Host header, without its port.
std::string_view host_name_in(std::string_view host);

/// True if the request comes from a program, from an origin in `allowed`, or from a page that this
/// socket served. In the last case the host must be an IP address, localhost or `own_name`, because
/// an attacker can point any other name at this host (DNS rebinding).
bool is_trusted_origin(const BrowserHeaders& headers, std::string_view own_name,
                       const std::vector<std::string>& allowed);

}  // namespace leasehold
