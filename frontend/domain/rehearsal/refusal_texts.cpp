#include "domain/rehearsal/refusal_texts.h"

#include <algorithm>

#include "domain/clients/closed_link.h"
#include "domain/clients/network.h"
#include "domain/clients/radius_clients.h"
#include "domain/v4/subnet_select.h"
#include "domain/v6/subnet_select6.h"

namespace leasehold {
namespace {

/// "the class 'a'", or "one of the classes 'a', 'b'".
std::string guard_text(const ClassNames& guard) {
    constexpr std::size_t kNamedMax = 5;
    std::string text = guard.size() == 1 ? "the class " : "one of the classes ";
    for (std::size_t i = 0; i < std::min(guard.size(), kNamedMax); ++i) {
        text += (i == 0 ? "'" : ", '") + guard[i] + "'";
    }
    return guard.size() > kNamedMax ? text + ", ..." : text;
}

std::string why_closed(const Request& request, const Subnet& subnet) {
    const std::string place = " in subnet " + subnet.prefix.text();
    if (!admits(subnet.classes, request.classes)) {
        return "the client needs " + guard_text(subnet.classes) + place;
    }
    return "the client needs " + guard_text(subnet.network_classes) + place +
           ", because of the shared network '" + request.config->network_of(subnet)->name + "'";
}

}  // namespace

std::string why_no_subnet(const Request& request) {
    const Config& config = *request.config;
    const Arrival& arrival = request.arrival;
    const Packet4* packet4 = request.message().v4();
    const Packet6* packet6 = request.message().v6();
    const ClassSet passing = classes_passing_all_guards(request);
    const Subnet* subnet = packet4 != nullptr ? select_subnet4(*packet4, arrival, config, passing)
                                              : select_subnet6(*packet6, arrival, config, passing);
    if (subnet != nullptr && !lets_in(*subnet, request.classes))
        return why_closed(request, *subnet);
    if (const std::string wanted = reselection_text(request); !wanted.empty()) {
        return "RADIUS asks for " + wanted + ", but no such subnet is open to the client";
    }
    const std::string link =
        packet4 != nullptr ? link_text4(*packet4, arrival, config) : link_text6(*packet6, arrival);
    return "no subnet is configured for " + link + " (the message came by " + came_by(request) +
           ")";
}

std::string remark_on_closed_pools(const Request& request, LeaseKind kind) {
    if (request.subnet == nullptr) return "";
    ClassNames wanted;
    for (const OpenSubnet& open : open_subnets(request, kind)) {
        if (!open.pools.empty()) return "";
        for (const Pool& pool : open.subnet->pools_of(kind)) {
            for (const std::string& name : pool.classes) {
                if (std::ranges::count(wanted, name) == 0) wanted.push_back(name);
            }
        }
    }
    return wanted.empty() ? "" : "; a pool there needs " + guard_text(wanted);
}

}  // namespace leasehold
