#include "config/written.h"

#include <utility>

#include "config/document/normalise.h"
#include "config/document/section.h"
#include "config/document/value.h"
#include "domain/reservation.h"
#include "domain/subnet_ids.h"

namespace leasehold {
namespace {

/// Visits the subnets in the order in which the loader numbers them.
WrittenSection index_of(const ConfigNode& dhcp, Family family) {
    WrittenSection section;
    section.node = &dhcp;
    const auto add = [&](std::uint32_t id, const ConfigNode& node) {
        const std::size_t first = section.reservations.size();
        for (const auto& host : node.items("reservations")) section.reservations.push_back(&host);
        section.subnets[id] = {&node, first, section.reservations.size()};
    };
    SubnetIds ids;
    const auto add_subnets = [&](const ConfigNode& parent) {
        std::vector<std::uint32_t> added;
        for (const ConfigNode& subnet : parent.items(numbered("subnet", family))) {
            const auto id = subnet.has("id") ? integer_of(*subnet.find("id")) : std::nullopt;
            added.push_back(ids.of(static_cast<std::uint32_t>(id.value_or(0))));
            add(added.back(), subnet);
        }
        return added;
    };
    add(kGlobalReservations, dhcp);
    for (const ConfigNode& network : dhcp.items("shared-networks")) {
        section.network_subnets.push_back(add_subnets(network));
    }
    add_subnets(dhcp);
    return section;
}

}  // namespace

WrittenConfig::WrittenConfig(ConfigTree tree, std::vector<std::string> dns_files)
    : tree_(std::move(tree)), dns_files_(std::move(dns_files)) {
    ConfigNode& root = tree_.root;
    for (const std::string& key : std::vector(root.keys)) {
        const bool is_served =
            key == "Dhcp4" || key == "Dhcp6" || key == "DhcpDdns" || key == "Control-agent";
        if (!is_served || root.find(key)->kind != NodeKind::Map) root.erase(key);
    }
    normalise(root);
    for (const Family family : {Family::V4, Family::V6}) {
        const ConfigNode* dhcp = root.find(numbered("Dhcp", family));
        if (dhcp != nullptr) sections_.emplace(family, index_of(*dhcp, family));
    }
}

}  // namespace leasehold
