#include "control/subnet_rights.h"

#include <algorithm>

namespace leasehold {
namespace {

IpRange span_of_pool(const Pool& pool) {
    if (pool.delegated_length == 0) return pool.range;
    return {pool.range.first, Prefix{pool.range.last, pool.delegated_length}.last()};
}

bool is_in_prefix_pools(const Subnet& subnet, const IpRange& wanted) {
    return std::ranges::any_of(subnet.pd_pools, [&](const Pool& pool) {
        const IpRange span = span_of_pool(pool);
        return span.contains(wanted.first) && span.contains(wanted.last);
    });
}

/// Whether the range overlaps a subnet that the caller may not use. If that subnet contains `own`,
/// only its pools count.
bool touches_other_subnet(const Caller& caller, const Config& config, const Subnet& own,
                          const IpRange& wanted) {
    const auto overlaps = [&](const IpRange& range) {
        return range.first <= wanted.last && wanted.first <= range.last;
    };
    const auto has_it = [&](const Pool& pool) { return overlaps(span_of_pool(pool)); };
    return std::ranges::any_of(config.subnets, [&](const Subnet& other) {
        const bool is_around =
            other.prefix.length <= own.prefix.length && other.prefix.contains(own.prefix.address) &&
            own.prefix.contains(wanted.first) && own.prefix.contains(wanted.last);
        const bool touches =
            (!is_around && overlaps({other.prefix.first(), other.prefix.last()})) ||
            std::ranges::any_of(other.pools, has_it) || std::ranges::any_of(other.pd_pools, has_it);
        return touches && !may_use(caller, config, other);
    });
}

/// `subnet` is the one that the stored prefix names, or nullptr if there is none with that id.
bool may_see_prefix(const Caller& caller, const Config& config, const Subnet* subnet,
                    const Ip& address) {
    const IpRange place{address, address};
    if (subnet == nullptr) {
        const auto heir = std::ranges::find_if(
            config.subnets, [&](const Subnet& one) { return is_in_prefix_pools(one, place); });
        return heir != config.subnets.end() && !touches_other_subnet(caller, config, *heir, place);
    }
    // A reserved prefix may lie outside all pools.
    return may_use(caller, config, *subnet) &&
           (is_in_prefix_pools(*subnet, place) ||
            !touches_other_subnet(caller, config, *subnet, place));
}

}  // namespace

bool may_use(const Caller& caller, const Config& config, const Subnet& subnet) {
    const SharedNetwork* network = config.network_of(subnet);
    const std::string_view name = network == nullptr ? std::string_view() : network->name;
    return std::ranges::all_of(
        caller.limits, [&](const SubnetLimit& limit) { return limit.covers(subnet.prefix, name); });
}

bool may_use_id(const Caller& caller, const Config& config, std::uint32_t subnet_id) {
    if (!caller.is_limited()) return true;
    const Subnet* subnet = config.subnet(subnet_id);
    return subnet != nullptr && may_use(caller, config, *subnet);
}

bool may_see(const Caller& caller, const Configs& served, LeaseKind kind, std::uint32_t subnet_id,
             const Ip& address) {
    if (!caller.is_limited()) return true;
    const auto& config = served.of(kind == LeaseKind::V4 ? Family::V4 : Family::V6);
    if (config == nullptr) return false;
    const Subnet* subnet = config->subnet(subnet_id);
    if (kind == LeaseKind::Pd) return may_see_prefix(caller, *config, subnet, address);
    if (subnet == nullptr || !subnet->prefix.contains(address)) subnet = config->subnet_of(address);
    return subnet != nullptr && may_use(caller, *config, *subnet);
}

bool may_take(const Caller& caller, const Config& config, const Subnet& subnet, const Ip& address) {
    return !caller.is_limited() ||
           (subnet.prefix.contains(address) &&
            !touches_other_subnet(caller, config, subnet, {address, address}));
}

bool may_delegate(const Caller& caller, const Config& config, const Subnet& subnet,
                  const Prefix& prefix) {
    if (!caller.is_limited()) return true;
    const IpRange wanted{prefix.first(), prefix.last()};
    const auto is_within = [&](const SubnetLimit& limit) { return limit.has_within(prefix); };
    return (std::ranges::all_of(caller.limits, is_within) || is_in_prefix_pools(subnet, wanted)) &&
           !touches_other_subnet(caller, config, subnet, wanted);
}

Json limit_json(const SubnetLimit& limit) {
    Json json{{"subnets", Json::array()}, {"shared-networks", limit.networks}};
    for (const Prefix& prefix : limit.prefixes) json["subnets"].push_back(prefix.text());
    return json;
}

}  // namespace leasehold
