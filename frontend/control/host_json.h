#pragma once
// Host reservations as Kea's commands show and take them, and as rows of a hosts database.

#include <vector>

#include "control/envelope.h"
#include "domain/config.h"
#include "store/sql/host_table.h"

namespace leasehold {

/// What the tables have of one client.
Json host_to_json(const HostRows& rows, Family family);

/// The reservations of the configuration file as written, each with its `subnet-id`: those
/// that are searched, behind the first `skip` of the file or of the subnet.
std::vector<Json> hosts_of_file(const Config& config, const HostSearch& search,
                                std::uint64_t skip = 0);

struct WantedHost {
    Reservation host;
    HostRows rows;
    bool is_shared = false;  ///< others may have its addresses, too (ip-reservations-unique)
};

/// Kea's words for a subnet that is not configured.
std::string no_subnet(std::uint32_t id, Family family);

/// `reservation`: as in the configuration file, with its `subnet-id`. Error: what the file's reader
/// finds wrong with it.
Result<WantedHost> wanted_host(const Json& reservation, const Config& config);

}  // namespace leasehold
