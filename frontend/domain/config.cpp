#include "domain/config.h"

#include <algorithm>

#include "base/check.h"

namespace leasehold {

std::uint32_t LeaseCache::age_limit(std::uint32_t lifetime) const {
    const auto part = static_cast<std::uint32_t>(threshold * lifetime);
    return std::min(part, age_max.value_or(part));
}

std::string_view describe(AddressUser user) {
    constexpr std::string_view kTexts[] = {"this host's own address", "the router's address",
                                           "a relay's address", "a server's address"};
    return kTexts[static_cast<std::size_t>(user)];
}

const Pool* Subnet::pool_of(const Ip& address, LeaseKind kind) const {
    const std::vector<Pool>& all = pools_of(kind);
    const auto gives = [&](const Pool& pool) {
        return pool.delegated_length == 0 ? pool.range.contains(address)
                                          : pool.index_of(address).has_value();
    };
    const auto found = std::ranges::find_if(all, gives);
    return found == all.end() ? nullptr : &*found;
}

const HostnameRules& Subnet::hostnames_of(const Lease& lease) const {
    const Pool* pool = names_by_pool ? pool_of(lease.address, lease.kind) : nullptr;
    return pool != nullptr && pool->hostnames ? *pool->hostnames : hostnames;
}

bool Subnet::gives(const Ip& address) const {
    return prefix.contains(address) && (pool_of(address) != nullptr || reserved.contains(address));
}

std::uint32_t SharedNetwork::owner_subnet_id() const {
    check(!subnet_ids.empty(), "a network without subnets has no clients");
    return *std::ranges::min_element(subnet_ids);
}

const Expression* DdnsTuning::expression_of(std::uint32_t subnet_id) const {
    const auto own = by_subnet.find(subnet_id);
    const std::optional<Expression>& expression = own == by_subnet.end() ? hostname : own->second;
    return expression ? &*expression : nullptr;
}

const Subnet* Config::subnet(std::uint32_t id) const {
    const auto found = std::ranges::lower_bound(subnets, id, {}, &Subnet::id);
    return found == subnets.end() || found->id != id ? nullptr : &*found;
}

/// Tests the subnets at these positions, or all subnets if there is no index.
template <class Test>
static const Subnet* first_subnet(const Config& config, std::span<const std::uint32_t> positions,
                                  const Test& test) {
    const std::vector<Subnet>& subnets = config.subnets;
    if (config.subnet_index.empty()) {
        const auto found = std::ranges::find_if(subnets, std::cref(test));
        return found == subnets.end() ? nullptr : &*found;
    }
    for (const std::uint32_t position : positions) {
        if (test(subnets.at(position))) return &subnets[position];
    }
    return nullptr;
}

const Subnet* Config::first_subnet_holding(const Ip& address, const SubnetTest& test) const {
    return first_subnet(*this, subnet_index.holding(address), [&](const Subnet& subnet) {
        return subnet.prefix.contains(address) && test(subnet);
    });
}

const Subnet* Config::first_subnet_named(ByteView name, const SubnetTest& test) const {
    return first_subnet(*this, subnet_index.named(name), test);
}

const Subnet* Config::subnet_of(const Ip& address) const {
    const Subnet* found = first_subnet_holding(address, [](const Subnet&) { return true; });
    if (found == nullptr || !found->shares_prefix) return found;
    const Subnet* giving = first_subnet_holding(address, [&](const Subnet& subnet) {
        return subnet.prefix == found->prefix && subnet.gives(address);
    });
    return giving != nullptr ? giving : found;
}

const DdnsRules& Config::ddns_of(const Lease& lease) const {
    const Subnet* own = subnet(lease.subnet_id);
    if (own == nullptr) return ddns;
    const Pool* pool = own->pool_of(lease.address, lease.kind);
    return pool != nullptr && pool->ddns ? *pool->ddns : own->ddns;
}

const SharedNetwork* Config::network_of(const Subnet& subnet) const {
    return subnet.network ? &shared_networks.at(*subnet.network) : nullptr;
}

const ClientClass* Config::client_class(std::string_view name) const {
    return client_classes.find(name);
}

}  // namespace leasehold
