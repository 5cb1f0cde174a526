#include "server/sockets/unheard_subnets.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include "cluster/member.h"

namespace leasehold {
namespace {

using UnheardCause = UnheardSubnet::Cause;

class HostLinks {
  public:
    HostLinks(const Config& config, std::span<const HostInterface> interfaces) {
        for (const InterfaceChoice& one : config.interfaces.choices) listed_.insert(one.name);
        for (const HostInterface& one : interfaces) {
            by_name_[one.name] = &one;
            if (one.loopback) continue;
            for (const Prefix& network : one.networks)
                by_address_.insert({network.address, {&one, network.length}});
        }
    }

    /// True if a relay or a working interface leads to the subnet.
    bool reach(const Subnet& subnet) const {
        const auto hears = [](const Link& link) {
            return link.interface->in_use && link.interface->up && link.interface->running;
        };
        return !subnet.relay_addresses.empty() || !subnet.interface_id.empty() ||
               std::ranges::any_of(links_of(subnet), hears);
    }

    /// For a subnet that nothing reaches. nullopt: it is not on this host's links.
    std::optional<UnheardSubnet> explain(const Subnet& subnet) const {
        const auto because = [&](UnheardCause cause, const std::string& interface) {
            return UnheardSubnet{subnet.id, subnet.text(), interface, cause};
        };
        const std::vector<Link> links = links_of(subnet);
        for (const auto& [interface, length] : links) {
            const bool is_listed = listed_.contains(interface->name) || listed_.contains("*");
            if (interface->in_use || is_listed)
                return because(UnheardCause::LinkDown, interface->name);
        }
        // A host may have an address in a wider subnet whose clients are elsewhere.
        for (const auto& [interface, length] : links) {
            if (interface->name == subnet.interface ||
                (interface->running && length == subnet.prefix.length)) {
                return because(UnheardCause::NotListed, interface->name);
            }
        }
        if (subnet.interface.empty()) return std::nullopt;
        return because(listed_.contains(subnet.interface) ? UnheardCause::LinkDown
                                                          : UnheardCause::NoSuchInterface,
                       subnet.interface);
    }

    /// Removes the names of the interfaces on which the subnet lies.
    void remove_links_of(const Subnet& subnet, std::set<std::string>& names) const {
        for (const Link& link : links_of(subnet)) names.erase(link.interface->name);
    }

  private:
    struct Link {
        const HostInterface* interface = nullptr;
        std::uint8_t length = 0;  ///< of the interface's prefix
    };

    std::vector<Link> links_of(const Subnet& subnet) const {
        std::vector<Link> links;
        if (const auto named = by_name_.find(subnet.interface); named != by_name_.end()) {
            links.push_back({named->second});
        }
        for (auto at = by_address_.lower_bound(subnet.prefix.address);
             at != by_address_.end() && subnet.prefix.contains(at->first); ++at) {
            links.push_back(at->second);
        }
        return links;
    }

    std::set<std::string_view> listed_;
    std::map<std::string_view, const HostInterface*> by_name_;
    std::multimap<Ip, Link> by_address_;
};

/// The subnets with pools to which nothing leads, not even through their shared network.
std::vector<const Subnet*> unreached_subnets(const Config& config, const HostLinks& links) {
    std::set<std::size_t> reached_networks;
    for (const Subnet& subnet : config.subnets) {
        if (subnet.network && links.reach(subnet)) reached_networks.insert(*subnet.network);
    }
    std::vector<const Subnet*> unreached;
    for (const Subnet& subnet : config.subnets) {
        if (subnet.pools.empty() && subnet.pd_pools.empty()) continue;
        if (subnet.network ? reached_networks.contains(*subnet.network) : links.reach(subnet))
            continue;
        unreached.push_back(&subnet);
    }
    return unreached;
}

}  // namespace

std::vector<UnheardSubnet> unheard_subnets(const Config& config,
                                           std::span<const HostInterface> interfaces) {
    const HostLinks links(config, interfaces);
    std::vector<UnheardSubnet> unheard;
    for (const Subnet* subnet : unreached_subnets(config, links)) {
        if (auto found = links.explain(*subnet)) unheard.push_back(std::move(*found));
    }
    return unheard;
}

Unmatched unmatched_in(const Config& config, std::span<const HostInterface> interfaces) {
    const HostLinks links(config, interfaces);
    Unmatched unmatched;
    for (const HostInterface& one : interfaces) {
        if (one.in_use && !one.loopback) unmatched.links.insert(one.name);
    }
    for (const Subnet& subnet : config.subnets) links.remove_links_of(subnet, unmatched.links);
    for (const Subnet* subnet : unreached_subnets(config, links)) {
        const auto known = links.explain(*subnet);
        if (!known || known->cause == UnheardCause::NoSuchInterface)
            unmatched.subnets[subnet->id] = subnet->text();
    }
    return unmatched;
}

void SubnetWatch::replace(std::vector<UnheardSubnet> subnets) {
    const std::lock_guard lock(mutex_);
    subnets_ = std::move(subnets);
    std::erase_if(subnets_, [&](const UnheardSubnet& one) { return relayed_.contains(one.id); });
    has_any_ = !subnets_.empty();
}

void SubnetWatch::note(const Request& request) {
    if (!has_any_ || request.subnet == nullptr) return;
    if (came_by(request) == request.arrival.interface) return;
    const std::uint32_t subnet_id = request.subnet->id;
    const std::lock_guard lock(mutex_);
    if (!relayed_.insert(subnet_id).second) return;
    std::erase_if(subnets_, [&](const UnheardSubnet& one) { return one.id == subnet_id; });
    has_any_ = !subnets_.empty();
}

std::string SubnetWatch::text(UnheardCause cause) const {
    std::vector<std::string> names;
    const std::lock_guard lock(mutex_);
    for (const UnheardSubnet& one : subnets_) {
        if (one.cause == cause) names.push_back(one.prefix + " on " + one.interface);
    }
    if (names.empty()) return "";
    const std::string start = "it does not serve " + some_names(names);
    switch (cause) {
        case UnheardCause::NotListed:
            return start +
                   ", because it does not listen there. Add the interface to interfaces-config, or "
                   "name the subnet's relay";
        case UnheardCause::NoSuchInterface:
            return start +
                   ", because its host has no such interface. Correct the subnet's 'interface'";
        case UnheardCause::LinkDown:
            break;
    }
    return start + ". Check the link and its address";
}

void LinkWatch::replace(Unmatched unmatched) {
    const std::lock_guard lock(mutex_);
    unmatched_ = std::move(unmatched);
    std::erase_if(asked_on_, [&](const auto& name) { return !unmatched_.links.contains(name); });
    has_any_ = !unmatched_.links.empty() && !unmatched_.subnets.empty();
}

void LinkWatch::note(const Request& request, std::span<const Grant> grants) {
    if (!has_any_ || has_relays_) return;
    const std::string& interface = request.arrival.interface;
    if (came_by(request) != interface) {
        if (request.subnet != nullptr) has_relays_ = true;
    } else if (!grants.empty() && grants.front().event.kind == EventKind::NoSubnet) {
        const std::lock_guard lock(mutex_);
        if (unmatched_.links.contains(interface)) asked_on_.insert(interface);
    }
}

std::string LinkWatch::text(Family family, const LeaseCounts& counts) const {
    const std::lock_guard lock(mutex_);
    if (!has_any_ || has_relays_ || asked_on_.empty()) return "";
    for (const auto& [pool, count] : counts.pools) {
        if ((pool.kind == LeaseKind::V4) != (family == Family::V4)) continue;
        if (count.assigned > 0 && unmatched_.subnets.contains(pool.subnet_id)) return "";
    }
    return "clients get no lease, because no subnet matches their link: " +
           some_names(std::ranges::to<std::vector>(asked_on_)) + ". No client has reached " +
           some_names(std::ranges::to<std::vector>(std::views::values(unmatched_.subnets))) +
           ": correct the subnet's prefix or 'interface', or name its relay";
}

}  // namespace leasehold
