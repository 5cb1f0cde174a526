// Addresses in pools that somebody on the link uses anyway: its router, and this host. Who plans a
// network easily puts them into a pool, and a client that is given one takes the network down.

#include <algorithm>
#include <span>

#include "codec/option_defs.h"
#include "config/readers.h"

namespace leasehold {

std::vector<Ip> routers_in(const OptionSet& options, Family family) {
    std::vector<Ip> routers;
    if (family == Family::V6) return routers;
    for (const OptionValue& option : options) {
        if (option.enterprise != 0 || option.code != option4::kRouters) continue;
        for (std::size_t at = 0; at + 4 <= option.data.size(); at += 4) {
            routers.push_back(Ip::from_bytes(ByteView(option.data).subspan(at, 4)).value());
        }
    }
    return routers;
}

void leave_out_used_addresses(const Section& dhcp, const HostFacts& host, Config& config) {
    std::vector<Ip> own = host.own_addresses();
    std::ranges::sort(own);
    const std::vector<Ip> routers_of_all = routers_in(config.options, config.family);
    const std::string subnets = numbered("subnet", config.family);
    for (Subnet& subnet : config.subnets) {
        const auto leave_out = [&](std::span<const Ip> used, const std::string& whose) {
            for (const Ip& address : used) {
                if (subnet.pool_of(address) == nullptr) continue;
                subnet.reserved.add(address);
                subnet.used.add(address);
                dhcp.problems().note_once(
                    "used addresses " + whose, dhcp.origin(subnets), dhcp.path(subnets),
                    "a pool of subnet " + std::to_string(subnet.id) + " has " + address.text() +
                        ", which is " + whose + ": this frontend gives it to nobody. Leave it out");
            }
        };
        // RFC 4291 §2.6.1: all routers of the link have the first one. Pools often begin there.
        const Ip anycast = subnet.prefix.first();
        const bool is_anycast = config.family == Family::V6 && subnet.prefix.length < 127;
        for (Pool& pool : subnet.pools) {
            if (is_anycast && pool.range.first == anycast && pool.range.size() > 1) {
                pool.range.first = anycast.plus(1);
            }
        }
        const auto first = std::ranges::lower_bound(own, subnet.prefix.first());
        const auto end = std::ranges::upper_bound(first, own.end(), subnet.prefix.last());
        leave_out({first, end}, "this host's own address");
        std::for_each(first, end, [&](const Ip& address) { subnet.used.add(address); });
        leave_out(routers_in(subnet.options, config.family), "the router's address");
        if (subnet.network) {
            leave_out(routers_in(config.shared_networks[*subnet.network].options, config.family),
                      "the router's address");
        }
        leave_out(routers_of_all, "the router's address");
    }
}

}  // namespace leasehold
