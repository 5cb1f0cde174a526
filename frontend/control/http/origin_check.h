#pragma once
// Keeps the web pages that an operator visits from sending commands: a browser lets any page send a
// request to any address that it reaches, and adds the passwords that it remembers.

#include <string>
#include <string_view>
#include <vector>

namespace leasehold {

/// Headers that browsers add, which no page can leave out or change; "" where there is none.
struct BrowserHeaders {
    std::string_view host, origin;
    std::string_view fetch_site;  ///< Sec-Fetch-Site
};

/// Whether a request is from a program, or from a page that may send it: one whose origin is among
/// `allowed`, or one that came from the very address that it asks. That must be an IP address,
/// localhost or `own_name`: any other name may be one that a page has pointed here (DNS rebinding).
bool is_trusted_origin(const BrowserHeaders& headers, std::string_view own_name,
                       const std::vector<std::string>& allowed);

}  // namespace leasehold
