#include "domain/config.h"

#include <algorithm>
#include <limits>

#include "base/check.h"

namespace leasehold {

std::uint32_t LeaseCache::age_limit(std::uint32_t lifetime) const {
    const auto part = static_cast<std::uint32_t>(threshold * lifetime);
    return std::min(part, age_max.value_or(part));
}

std::uint8_t Pool::length() const {
    if (delegated_length != 0) return delegated_length;
    return range.first.is_v4() ? 32 : 128;
}

std::uint64_t Pool::size() const {
    if (delegated_length == 0) return range.size();
    const std::uint64_t last = range.last.prefixes_from(range.first, delegated_length);
    return last == std::numeric_limits<std::uint64_t>::max() ? last : last + 1;
}

std::optional<std::uint64_t> Pool::index_of(const Ip& address) const {
    if (!range.contains(address)) return std::nullopt;
    if (delegated_length == 0) return address.distance_from(range.first);
    const std::uint64_t index = address.prefixes_from(range.first, delegated_length);
    return at(index) == address ? std::optional(index) : std::nullopt;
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

bool Subnet::gives(const Ip& address) const {
    return prefix.contains(address) && (pool_of(address) != nullptr || reserved.contains(address));
}

std::uint32_t SharedNetwork::owner_subnet_id() const {
    check(!subnet_ids.empty(), "a network without subnets has no clients");
    return *std::ranges::min_element(subnet_ids);
}

const Subnet* Config::subnet(std::uint32_t id) const {
    const auto found = std::ranges::lower_bound(subnets, id, {}, &Subnet::id);
    return found == subnets.end() || found->id != id ? nullptr : &*found;
}

const Subnet* Config::subnet_of(const Ip& address) const {
    const auto found = std::ranges::find_if(
        subnets, [&](const Subnet& subnet) { return subnet.prefix.contains(address); });
    if (found == subnets.end()) return nullptr;
    if (!found->shares_prefix) return &*found;
    const auto giving = std::find_if(found, subnets.end(), [&](const Subnet& subnet) {
        return subnet.prefix == found->prefix && subnet.gives(address);
    });
    return giving == subnets.end() ? &*found : &*giving;
}

const SharedNetwork* Config::network_of(const Subnet& subnet) const {
    return subnet.network ? &shared_networks.at(*subnet.network) : nullptr;
}

const ClientClass* Config::client_class(std::string_view name) const {
    return client_classes.find(name);
}

}  // namespace leasehold
