#include "domain/dns/dns_settings.h"

#include <iterator>
#include <ranges>

namespace leasehold {
namespace {

const DnsZone* longest_zone(const DnsSettings::Zones& zones, std::string_view name) {
    while (true) {
        if (const auto found = zones.find(name); found != zones.end()) return &found->second;
        const std::size_t dot = name.find('.');
        if (dot == std::string_view::npos) return nullptr;
        name.remove_prefix(dot + 1);
    }
}

}  // namespace

DnsPlace DnsSettings::forward_place(std::string_view name) const {
    return {longest_zone(forward, name), std::string(name)};
}

DnsPlace DnsSettings::reverse_place(const Ip& address, std::string_view domain) const {
    std::string owner = reverse_name(address, domain);
    const auto after = classless.upper_bound(address);
    if (after != classless.begin() && owner == reverse_name(address)) {
        const auto& [range, zone] = std::prev(after)->second;
        if (range.contains(address)) {
            return {&zone, std::to_string(address.bytes().back()) + "." + zone.name};
        }
    }
    return {longest_zone(reverse, owner), std::move(owner)};
}

std::string reverse_name(const Ip& address, std::string_view domain) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    std::string name;
    const ByteView octets = address.bytes();
    for (const std::uint8_t octet : std::views::reverse(octets)) {
        if (address.is_v4()) {
            name += std::to_string(octet) + ".";
        } else {
            name += {kDigits[octet & 15U], '.', kDigits[octet >> 4U], '.'};
        }
    }
    if (!domain.empty()) return name.append(domain);
    return name + (address.is_v4() ? "in-addr.arpa" : "ip6.arpa");
}

}  // namespace leasehold
