#include "domain/subnet_finder.h"

#include <algorithm>

namespace leasehold {

SubnetFinder::SubnetFinder(const Config& config) : config_(config) {
    for (const Subnet& subnet : config.subnets) {
        links_.push_back({{subnet.prefix.first(), subnet.prefix.last()}, &subnet});
        for (const Pool& pool : subnet.pd_pools) prefix_pools_.push_back({pool.range, &subnet});
    }
    for (std::vector<Range>* ranges : {&links_, &prefix_pools_}) {
        std::ranges::stable_sort(*ranges, {}, [](const Range& one) { return one.addresses.first; });
        Ip reach;
        for (Range& range : *ranges) range.reach = reach = std::max(reach, range.addresses.last);
    }
}

/// Subnets may contain each other: one that gives the address wins, else the innermost.
const Subnet* SubnetFinder::find(const std::vector<Range>& ranges, const Ip& address) {
    const Subnet* innermost = nullptr;
    auto range = std::ranges::upper_bound(ranges, address, {},
                                          [](const Range& one) { return one.addresses.first; });
    while (range != ranges.begin() && address <= (--range)->reach) {
        if (!range->addresses.contains(address)) continue;
        if (range->subnet->gives(address)) return range->subnet;
        if (innermost == nullptr) innermost = range->subnet;
    }
    return innermost;
}

const Subnet* SubnetFinder::subnet_of(const Lease& lease) const {
    const Ip& address = lease.address;
    const Subnet* named = config_.subnet(lease.subnet_id);
    if (lease.kind != LeaseKind::Pd) {
        if (named != nullptr && named->prefix.contains(address)) return named;
        const Subnet* link = find(links_, address);
        // A registered address may lie in a delegated prefix (RFC 9686 §4.2.1).
        if (link != nullptr || lease.state != LeaseState::Registered) return link;
    }
    const auto has_it = [&](const Pool& pool) { return pool.range.contains(address); };
    const auto reserves_it = [&](const Subnet& subnet) {
        return subnet.reserved.contains(address);
    };
    if (named != nullptr && (std::ranges::any_of(named->pd_pools, has_it) || reserves_it(*named))) {
        return named;
    }
    if (const Subnet* pooled = find(prefix_pools_, address)) return pooled;
    if (named != nullptr) return named;
    const auto reserving = std::ranges::find_if(config_.subnets, reserves_it);
    return reserving == config_.subnets.end() ? nullptr : &*reserving;
}

}  // namespace leasehold
