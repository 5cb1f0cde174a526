#pragma once
// A Reservation as a row of the tables `reservation` and `reservation_ipv6`, in the order of
// kHostColumns and kHostColumns6, and back.

#include <array>

#include "domain/option_schema.h"
#include "domain/reservation.h"
#include "store/session.h"

namespace leasehold {

/// The columns of `reservation` in the order in which statements bring them.
inline constexpr std::array<std::string_view, 11> kHostColumns = {
    "subnet_id",      "identifier_type", "identifier",      "address",
    "hostname",       "next_server",     "server_hostname", "boot_file_name",
    "client_classes", "option_data",     "user_context"};

/// Those of `reservation_ipv6`.
inline constexpr std::array<std::string_view, 12> kHostColumns6 = {
    "subnet_id", "identifier_type", "identifier",      "number",
    "address",   "prefix_len",      "excluded_prefix", "excluded_prefix_len",
    "hostname",  "client_classes",  "option_data",     "user_context"};

struct HostRow {
    Reservation reservation;
    std::vector<std::string> problems;  ///< what of it cannot be used, and is left out
};

/// Of the schema's family; of IPv6 a row has one address or prefix of its client. Error: a row that
/// is no reservation at all (a view of somebody else's, say). Says which.
Result<HostRow> read_host(const Row& row, const OptionSchema& schema, bool with_options = true);

/// Why the reserved address cannot be given in its subnet, and what to do. Empty if it can.
std::string misplacement(const Reservation& host, const Prefix& subnet);

/// How messages name a row: "the reservation of hw-address=… in subnet 7".
std::string describe_host_row(const Reservation& host);

/// The identifier as it stands in the table.
std::string stored_identifier(const HostIdentifier& identifier);

}  // namespace leasehold
