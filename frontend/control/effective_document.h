#pragma once
// The configuration as clients of Kea's control API expect it: with what it leaves to defaults.

#include <vector>

#include "control/envelope.h"
#include "domain/config.h"

namespace leasehold {

/// What was written, and beside it the effective values of what was not: those of the server, the
/// shared networks, subnets, pools, options, classes and hosts that Kea shows. Loaded again it
/// is the same configuration.
Json effective_document(const Config& config);
/// The same of {"Control-agent": …}; an empty map if there is none.
Json effective_agent(const Config& config);
// Parts of it, without the work for the rest.
Json effective_subnet(const Subnet& subnet, const Config& config);
/// `place`: in Config::shared_networks.
Json effective_network(std::size_t place, const Config& config);
Json effective_classes(const Config& config);
/// Shows these hosts in the same way.
void complete_hosts(std::vector<Json>& hosts, const Config& config);

/// Removes the defaults that earlier releases did not show, so that frontends of different releases
/// agree on a configuration's hash. `dhcp`: a section of effective_document().
void remove_late_defaults(Json& dhcp);

/// A map of what Dhcp4 or Dhcp6 says to these keywords, as it was written.
Json written_values(const Config& config, std::initializer_list<std::string_view> keywords);

}  // namespace leasehold
