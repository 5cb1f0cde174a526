#pragma once
// Shows a configuration as clients of Kea's control API expect it: the written settings, plus the
// effective values of those that were left out.

#include <span>
#include <string_view>
#include <vector>

#include "config/keywords/keywords.h"
#include "control/envelope.h"
#include "domain/config.h"
#include "domain/configs.h"

namespace leasehold {

/// {"Dhcp4": …, "Dhcp6": …} for the families in `configs`, with the defaults that Kea shows for the
/// server, shared networks, subnets, pools, options, classes and hosts. Loading it gives the same
/// configuration again. Under config-control, subnets and networks show no inherited values, so
/// that they still inherit after config-set has sent them back.
Json effective_document(const Configs& configs);
/// The same, as if these lists of Dhcp4 and Dhcp6 were empty. It takes no time for their items.
Json effective_document(const Configs& configs, std::span<const std::string_view> skipped);
/// The same for {"Control-agent": …}; an empty map if there is no such section.
Json effective_agent(const Configs& configs);
/// {"DhcpDdns": …} as it was written; an empty map if the section is missing, empty, or in a
/// config-file.
Json effective_ddns(const Configs& configs);

// These show one part, and take no time for the rest.
Json effective_subnet(const Subnet& subnet, const Configs& configs, Family family);
/// `place` is an index into Config::shared_networks.
Json effective_network(std::size_t place, const Configs& configs, Family family);
Json effective_classes(const Configs& configs, Family family);
/// Adds the defaults to these reservations.
void complete_hosts(std::vector<Json>& hosts, const Config& config);

/// Removes the defaults that earlier releases did not show, so that frontends of different releases
/// agree on a configuration's hash. `dhcp` is a section of effective_document().
void remove_late_defaults(Json& dhcp);

/// The row's default. A map has those of its keywords that config-get shows.
Json default_of(const Keyword& row, Family family);

}  // namespace leasehold
