#pragma once
// The arguments and texts that the reservation commands have in common, whether they change a hosts
// database or the configuration.

#include <string>
#include <string_view>

#include "control/arguments.h"
#include "control/known_arguments.h"
#include "store/hosts/host_table.h"

namespace leasehold {

inline constexpr std::string_view kHostFields =
    "boot-file-name circuit-id client-classes client-id comment duid excluded-prefixes flex-id "
    "hostname hw-address identifier identifier-type ip-address ip-addresses next-server "
    "option-data prefixes server-hostname subnet-id user-context";
inline constexpr KnownArguments kSendsHost{
    "base-revision comment dry-run operation-target protect-leases reservation"};
inline constexpr KnownArguments kDeletesHost{
    "base-revision dry-run identifier identifier-type ip-address operation-target protect-leases "
    "subnet-id",
    kHostFields};

/// Kea has no result code for a duplicate, so programs look for these words in the text.
inline constexpr auto kDuplicateHost = "Database duplicate entry error: ";

/// Whether a reservation, or the key of one, has an IPv6 address or prefix.
bool names_ipv6_address(const Json& arguments);

/// Reads `identifier-type` and `identifier`.
HostIdentifier identifier_of_host(Arguments& arguments);
/// A search for a single reservation in a subnet, by address or by identifier.
HostSearch one_host(Arguments& arguments, Family family);
/// Reads `reservation`. Unless `needs_subnet_id`, one without addresses may lack its `subnet-id`,
/// and is then global.
const Json& reservation_in(Arguments& arguments, bool needs_subnet_id);

/// The text for a reservation that has been added.
std::string host_added(const Json& reservation);
/// The text for a client that has a reservation already. `client` is HostIdentifier::text().
std::string duplicate_host(const std::string& client);

}  // namespace leasehold
