#pragma once
// Host reservations as Kea's commands show and take them, and as rows of a hosts database.

#include <vector>

#include "control/envelope.h"
#include "domain/config.h"
#include "domain/configs.h"
#include "store/hosts/host_table.h"

namespace leasehold {

/// `rows` are the rows of one client's reservation.
Json host_to_json(const HostRows& rows, Family family);

/// The file's reservations that match the search, as they were written, each with its `subnet-id`.
/// Starts after the first `skip` reservations of the file, or of the subnet that is searched.
std::vector<Json> hosts_of_file(const Configs& configs, Family family, const HostSearch& search,
                                std::uint64_t skip = 0);

struct WantedHost {
    Reservation host;
    HostRows rows;
    bool is_shared = false;  ///< others may have its addresses, too (ip-reservations-unique)
};

/// Kea's words for a subnet that is not configured.
std::string no_subnet(std::uint32_t id, Family family);

/// Limits a reservation from a command, because frontends read it for each message of its client.
Result<void> check_host_size(const Json& reservation);

/// `reservation`: as in the configuration file, with its `subnet-id`. It is checked as it would be
/// in the file.
Result<WantedHost> wanted_host(const Json& reservation, const Configs& configs, Family family);

/// Refuses a reservation of the subnet's network, broadcast or anycast address.
Result<void> check_usable_addresses(const Json& reservation, const Prefix& subnet);

}  // namespace leasehold
