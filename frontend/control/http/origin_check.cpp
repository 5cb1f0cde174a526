#include "control/http/origin_check.h"

#include <algorithm>

#include "base/ip.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

bool is_own_host(std::string_view host, std::string_view own_name) {
    const std::string_view name = host_name_in(host);
    return Ip::from_text(name).has_value() || equal_ignoring_case(name, "localhost") ||
           (!name.empty() && (equal_ignoring_case(name, own_name) ||
                              equal_ignoring_case(name, own_name.substr(0, own_name.find('.')))));
}

/// RFC 6454 §6.2: scheme "://" host [":" port]
bool origin_has_host(std::string_view origin, std::string_view host) {
    const std::size_t scheme = origin.find("://");
    return scheme != origin.npos && equal_ignoring_case(origin.substr(scheme + 3), host);
}

}  // namespace

/// host = name [":" port] | "[" IPv6 "]" [":" port]
std::string_view host_name_in(std::string_view host) {
    if (!host.starts_with('[')) return host.substr(0, host.find(':'));
    const std::size_t end = host.find(']');
    return end == host.npos ? std::string_view() : host.substr(1, end - 1);
}

bool is_trusted_origin(const BrowserHeaders& headers, std::string_view own_name,
                       const std::vector<std::string>& allowed) {
    const auto& [host, origin, site] = headers;
    if (origin.empty() && site.empty()) return true;
    if (std::ranges::find(allowed, origin) != allowed.end()) return true;
    // "none" means that the user typed the address.
    const bool same_site = site.empty() || site == "same-origin" || site == "none";
    return same_site && (origin.empty() || origin_has_host(origin, host)) &&
           is_own_host(host, own_name);
}

}  // namespace leasehold
