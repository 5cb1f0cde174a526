// tidy: table
#include "store/statements/statements_hosts.h"

// The tables `reservation` and `reservation_ipv6`, which people write: identifiers and addresses
// are text in them, as they write them, so that both have an index. @host and @hostsix are their
// columns, addresses as text.
namespace leasehold::statements {

// "+ 0" keeps the subnets out of the index conditions. Otherwise the database would probe the index
// for every identifier and address of the batch in every subnet of the batch.
const Statement kReservations = {
    "reservations",
    false,
    R"(SELECT @host FROM reservation
       WHERE (identifier = ANY($1::text[]) OR address = ANY($3::text[]::inet[]))
       AND subnet_id + 0 = ANY($2::bigint[]))",
    R"(SELECT @host FROM reservation
       WHERE (identifier IN ($1*) OR address IN ($3*)) AND subnet_id + 0 IN ($2*))",
    // By force, as in look_up. Which one is found both ways comes twice.
    R"(SELECT @host FROM reservation FORCE INDEX (PRIMARY)
       WHERE identifier IN ($1*) AND subnet_id + 0 IN ($2*)
       UNION ALL SELECT @host FROM reservation FORCE INDEX (reservation_address_key)
       WHERE address IN ($3*) AND subnet_id + 0 IN ($2*))",
    {},
    true};

const Statement kReservations6 = {"reservations6",
                                  false,
                                  R"(SELECT @hostsix FROM reservation_ipv6
       WHERE (identifier = ANY($1::text[]) OR address = ANY($3::text[]::inet[]))
       AND subnet_id + 0 = ANY($2::bigint[]))",
                                  R"(SELECT @hostsix FROM reservation_ipv6
       WHERE (identifier IN ($1*) OR address IN ($3*)) AND subnet_id + 0 IN ($2*))",
                                  R"(SELECT @hostsix FROM reservation_ipv6 FORCE INDEX (PRIMARY)
       WHERE identifier IN ($1*) AND subnet_id + 0 IN ($2*)
       UNION ALL SELECT @hostsix FROM reservation_ipv6 FORCE INDEX (reservation6_address_key)
       WHERE address IN ($3*) AND subnet_id + 0 IN ($2*))",
                                  {},
                                  true};

const Statement kReserve = {
    "reserve", true,
    R"(INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname, next_server,
                                server_hostname, boot_file_name, client_classes, option_data,
                                user_context, address_unique)
       SELECT v.subnet_id, v.type, v.identifier, v.address::inet, v.hostname, v.next_server::inet,
              v.server_hostname, v.boot_file_name, v.classes, v.options, v.context, v.is_unique
       FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[],
                   $7::text[], $8::text[], $9::text[], $10::text[], $11::text[], $12::smallint[])
            AS v (subnet_id, type, identifier, address, hostname, next_server, server_hostname,
                  boot_file_name, classes, options, context, is_unique))",
    R"(INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname, next_server,
                                server_hostname, boot_file_name, client_classes, option_data,
                                user_context, address_unique)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12)})",
    R"(INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname, next_server,
                                server_hostname, boot_file_name, client_classes, option_data,
                                user_context, address_unique)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12)})"};

const Statement kReserve6 = {
    "reserve6", true,
    R"(INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number, address,
                                     prefix_len, excluded_prefix, excluded_prefix_len, hostname,
                                     client_classes, option_data, user_context, address_unique)
       SELECT v.subnet_id, v.type, v.identifier, v.number, v.address::inet, v.length,
              v.excluded::inet, v.excluded_length, v.hostname, v.classes, v.options, v.context,
              v.is_unique
       FROM unnest($1::bigint[], $2::text[], $3::text[], $4::smallint[], $5::text[], $6::smallint[],
                   $7::text[], $8::smallint[], $9::text[], $10::text[], $11::text[], $12::text[],
                   $13::smallint[])
            AS v (subnet_id, type, identifier, number, address, length, excluded, excluded_length,
                  hostname, classes, options, context, is_unique))",
    R"(INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number, address,
                                     prefix_len, excluded_prefix, excluded_prefix_len, hostname,
                                     client_classes, option_data, user_context, address_unique)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12,$13)})",
    R"(INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number, address,
                                     prefix_len, excluded_prefix, excluded_prefix_len, hostname,
                                     client_classes, option_data, user_context, address_unique)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12,$13)})"};

constexpr std::string_view kSearchHosts = "SELECT @host FROM reservation @hostsnamed";
const Statement kHostSearch = {"host_search", false, kSearchHosts, kSearchHosts, kSearchHosts};

constexpr std::string_view kListHosts = "SELECT @host FROM reservation @hostsbehind";
const Statement kHostList = {"host_list", false, kListHosts, kListHosts, kListHosts};

constexpr std::string_view kListSubnet = "SELECT @host FROM reservation @hostsofsubnet";
const Statement kHostsOfSubnet = {"hosts_of_subnet", false, kListSubnet, kListSubnet, kListSubnet};

constexpr std::string_view kSearchHosts6 =
    "SELECT @hostsix FROM (SELECT @hostkeys FROM reservation_ipv6 @hostsnamed) found @rowsofhosts";
const Statement kHostSearch6 = {"host_search6", false, kSearchHosts6, kSearchHosts6, kSearchHosts6};

constexpr std::string_view kListHosts6 =
    "SELECT @hostsix FROM (SELECT @hostkeys FROM reservation_ipv6 @hostsbehind) found @rowsofhosts";
const Statement kHostList6 = {"host_list6", false, kListHosts6, kListHosts6, kListHosts6};

constexpr std::string_view kListSubnet6 = R"(SELECT @hostsix
       FROM (SELECT @hostkeys FROM reservation_ipv6 @hostsofsubnet) found @rowsofhosts)";
const Statement kHostsOfSubnet6 = {"hosts_of_subnet6", false, kListSubnet6, kListSubnet6,
                                   kListSubnet6};

const Statement kHostForget = {
    "host_forget", true,
    R"(DELETE FROM reservation WHERE subnet_id = $1::bigint AND identifier = $2::text
       AND identifier_type = $3::text)",
    R"(DELETE FROM reservation WHERE subnet_id = $1 AND identifier = $2
       AND identifier_type = $3)",
    R"(DELETE FROM reservation WHERE subnet_id = $1 AND identifier = $2
       AND identifier_type = $3)"};

const Statement kHostForget6 = {
    "host_forget6", true,
    R"(DELETE FROM reservation_ipv6 WHERE subnet_id = $1::bigint AND identifier = $2::text
       AND identifier_type = $3::text)",
    R"(DELETE FROM reservation_ipv6 WHERE subnet_id = $1 AND identifier = $2
       AND identifier_type = $3)",
    R"(DELETE FROM reservation_ipv6 WHERE subnet_id = $1 AND identifier = $2
       AND identifier_type = $3)"};

}  // namespace leasehold::statements
