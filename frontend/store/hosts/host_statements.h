#pragma once
// The statements about `reservation` and `reservation_ipv6`. People write these tables, so
// identifiers and addresses are text.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kHostFragments[] = {
    // kHostColumns and kHostColumns6.
    {"host", R"(subnet_id, identifier_type, identifier, @text(address), hostname,
                @text(next_server), server_hostname, boot_file_name, client_classes, option_data,
                user_context)"},
    {"host6", R"(subnet_id, identifier_type, identifier, number, @text(address), prefix_len,
                 @text(excluded_prefix), excluded_prefix_len, hostname, client_classes, option_data,
                 user_context)"},
    {"text", "host(#)", "#"},
    // `subnet` may be -1, and the pattern `name` "", for any. `limit` counts clients, and each
    // comes with all its rows.
    {"search", "subnet:bigint name:text limit:bigint"},
    {"after", "after_subnet:bigint identifier:text type:text skipped:bigint"},
    {"where",
     // The planner would take `$subnet IN (-1, subnet_id)` for a condition that hardly any row
     // meets, and sort the rest of the table for each page.
     R"(WHERE CASE WHEN $subnet = -1 THEN TRUE ELSE subnet_id = $subnet END
        AND CASE WHEN $name = '' THEN TRUE ELSE lower(hostname) LIKE $name ESCAPE '!' END)",
     "WHERE $subnet IN (-1, subnet_id) AND ($name = '' OR lower(hostname) LIKE $name ESCAPE '!')"},
    {"key", "identifier, identifier_type, subnet_id"},
    {"listed", "(@key) IN (SELECT * FROM unnest($identifier..subnet))",
     "identifier IN ($identifier*) AND (@key) IN (VALUES {($identifier..subnet)})",
     "FALSE{+ OR identifier = $identifier AND identifier_type = $type AND subnet_id = $subnet}"},
    {"named",
     R"(@where AND (identifier = $identifier AND identifier_type = $type
                    AND $address IN ('', host(address))
                    OR $identifier = '' AND address = nullif($address, '')::inet)
        ORDER BY @key LIMIT $limit)",
     R"(@where AND ($identifier <> '' AND identifier = $identifier AND identifier_type = $type
                    AND $address IN ('', address) OR $identifier = '' AND address = $address)
        ORDER BY @key LIMIT $limit)"},
    {"behind",
     R"(@where AND (@key) > ($identifier, $type, $after_subnet)
        ORDER BY @key LIMIT $limit OFFSET $skipped)",
     // MariaDB uses no index to compare rows.
     R"(@where AND identifier >= $identifier AND (@key) > ($identifier, $type, $after_subnet)
        ORDER BY @key LIMIT $limit OFFSET $skipped)"},
    // The index by subnet is partial, so that only statements which repeat its condition use it.
    {"of_subnet",
     R"(@where AND identifier_type <> ''
        AND (subnet_id, identifier, identifier_type) > ($after_subnet, $identifier, $type)
        AND @in_subnet ORDER BY subnet_id, identifier, identifier_type
        LIMIT $limit OFFSET $skipped)",
     R"(@where AND @in_subnet AND identifier >= $identifier AND identifier_type <> ''
        AND (identifier, identifier_type) > ($identifier, $type)
        ORDER BY subnet_id, identifier, identifier_type LIMIT $limit OFFSET $skipped)"},
    // With an equation, PostgreSQL would expect few rows and sort them all, and MariaDB would begin
    // each page at the subnet's first row.
    {"in_subnet", "subnet_id <= $subnet", "subnet_id = $subnet",
     "subnet_id >= $subnet AND subnet_id <= $subnet"},
    {"keys", R"(DISTINCT subnet_id AS found_subnet, identifier AS found_identifier,
                identifier_type AS found_type)"},
    {"has_key",
     "identifier = found_identifier AND identifier_type = found_type AND subnet_id = found_subnet"},
    // Joins those keys with all rows of their clients, in that order of tables.
    {"rows_of_keys",
     // OFFSET keeps the subquery from being merged into a join.
     R"(CROSS JOIN LATERAL (SELECT * FROM reservation_ipv6 WHERE @has_key OFFSET 0) r
        ORDER BY @key, number)",
     "CROSS JOIN reservation_ipv6 ON @has_key ORDER BY @key, number",
     "STRAIGHT_JOIN reservation_ipv6 FORCE INDEX (PRIMARY) ON @has_key ORDER BY @key, number"}};

/// "+ 0" keeps the subnets out of the index conditions. Otherwise the database would probe the
/// index for every identifier and address of the batch in every subnet of the batch.
inline constexpr Statement kReservations = {
    {"reservations", kReads, "identifiers:text[] subnets:bigint[] "
     "addresses:text[]", kHostFragments},
    R"(SELECT @host FROM reservation
       WHERE (identifier IN ($identifiers*) OR address = ANY($addresses::inet[]))
       AND subnet_id + 0 IN ($subnets*))",
    R"(SELECT @host FROM reservation
       WHERE (identifier IN ($identifiers*) OR address IN ($addresses*))
       AND subnet_id + 0 IN ($subnets*))",
    // FORCE INDEX as in kLookUp. A row that matches both conditions comes twice.
    R"(SELECT @host FROM reservation FORCE INDEX (PRIMARY)
       WHERE identifier IN ($identifiers*) AND subnet_id + 0 IN ($subnets*)
       UNION ALL SELECT @host FROM reservation FORCE INDEX (reservation_address_key)
       WHERE address IN ($addresses*) AND subnet_id + 0 IN ($subnets*))",
    kNone, kPrepared};

inline constexpr Statement kReservations6 = {
    {"reservations6", kReads, "identifiers:text[] subnets:bigint[] "
     "addresses:text[]", kHostFragments},
    R"(SELECT @host6 FROM reservation_ipv6
       WHERE (identifier IN ($identifiers*) OR address = ANY($addresses::inet[]))
       AND subnet_id + 0 IN ($subnets*))",
    R"(SELECT @host6 FROM reservation_ipv6
       WHERE (identifier IN ($identifiers*) OR address IN ($addresses*))
       AND subnet_id + 0 IN ($subnets*))",
    R"(SELECT @host6 FROM reservation_ipv6 FORCE INDEX (PRIMARY)
       WHERE identifier IN ($identifiers*) AND subnet_id + 0 IN ($subnets*)
       UNION ALL SELECT @host6 FROM reservation_ipv6 FORCE INDEX (reservation6_address_key)
       WHERE address IN ($addresses*) AND subnet_id + 0 IN ($subnets*))",
    kNone, kPrepared};

/// The rows of all subnets that are at one of `addresses`, or in a range from `first` to `last`.
/// PostgreSQL compares them as addresses, and the others as texts.
inline constexpr Statement kReservationsNear6 = {
    {"reservations_near6", kReads, "addresses:text[] first:text[] last:text[]", kHostFragments},
    R"(SELECT @host6 FROM reservation_ipv6 WHERE address = ANY($addresses::inet[])
       UNION ALL SELECT @host6 FROM unnest($first, $last) AS v (low, high)
       CROSS JOIN LATERAL (SELECT * FROM reservation_ipv6
                           WHERE address BETWEEN v.low::inet AND v.high::inet OFFSET 0) r)",
    R"(SELECT @host6 FROM reservation_ipv6
       WHERE address IN ($addresses*) {+ OR address BETWEEN $first AND $last})",
    R"(SELECT @host6 FROM reservation_ipv6 FORCE INDEX (reservation6_address_key)
       WHERE address IN ($addresses*) {+ OR address BETWEEN $first AND $last})"};

inline constexpr Statement kReserve = {
    {"reserve", kWrites, "subnet:bigint[] type:text[] identifier:text[] address:text[] "
     "hostname:text[] next_server:text[] server_hostname:text[] boot_file_name:text[] "
     "classes:text[] options:text[] context:text[] is_unique:smallint[]"},
    R"(INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname,
                                next_server, server_hostname, boot_file_name, client_classes,
                                option_data, user_context, address_unique)
       SELECT v.subnet_id, v.type, v.identifier, v.address::inet, v.hostname, v.next_server::inet,
              v.server_hostname, v.boot_file_name, v.classes, v.options, v.context, v.is_unique
       FROM unnest($subnet..is_unique)
            AS v (subnet_id, type, identifier, address, hostname, next_server, server_hostname,
                  boot_file_name, classes, options, context, is_unique))",
    R"(INSERT INTO reservation (subnet_id, identifier_type, identifier, address, hostname,
                                next_server, server_hostname, boot_file_name, client_classes,
                                option_data, user_context, address_unique)
       VALUES {($subnet..is_unique)})"};

inline constexpr Statement kReserve6 = {
    {"reserve6", kWrites, "subnet:bigint[] type:text[] identifier:text[] number:smallint[] "
     "address:text[] length:smallint[] excluded:text[] excluded_length:smallint[] hostname:text[] "
     "classes:text[] options:text[] context:text[] is_unique:smallint[]"},
    R"(INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number, address,
                                     prefix_len, excluded_prefix, excluded_prefix_len, hostname,
                                     client_classes, option_data, user_context, address_unique)
       SELECT v.subnet_id, v.type, v.identifier, v.number, v.address::inet, v.length,
              v.excluded::inet, v.excluded_length, v.hostname, v.classes, v.options, v.context,
              v.is_unique
       FROM unnest($subnet..is_unique)
            AS v (subnet_id, type, identifier, number, address, length, excluded, excluded_length,
                  hostname, classes, options, context, is_unique))",
    R"(INSERT INTO reservation_ipv6 (subnet_id, identifier_type, identifier, number, address,
                                     prefix_len, excluded_prefix, excluded_prefix_len, hostname,
                                     client_classes, option_data, user_context, address_unique)
       VALUES {($subnet..is_unique)})"};

/// Either `identifier` and `type`, or `address`, may be "" for any.
inline constexpr Statement kHostSearch = {
    {"host_search", kReads, "@search identifier:text type:text address:text", kHostFragments},
    R"(SELECT @host FROM reservation @named)"};

inline constexpr Statement kHostSearch6 = {
    {"host_search6", kReads, "@search identifier:text type:text address:text", kHostFragments},
    R"(SELECT @host6 FROM (SELECT @keys FROM reservation_ipv6 @named) found @rows_of_keys)"};

/// The clients behind that key, without the first `skipped` of them.
inline constexpr Statement kHostList = {
    {"host_list", kReads, "@search @after", kHostFragments},
    R"(SELECT @host FROM reservation @behind)"};

inline constexpr Statement kHostList6 = {
    {"host_list6", kReads, "@search @after", kHostFragments},
    R"(SELECT @host6 FROM (SELECT @keys FROM reservation_ipv6 @behind) found @rows_of_keys)"};

/// The same within `subnet`. They read no rows of other subnets.
inline constexpr Statement kHostsOfSubnet = {
    {"hosts_of_subnet", kReads, "@search @after", kHostFragments},
    R"(SELECT @host FROM reservation @of_subnet)"};

inline constexpr Statement kHostsOfSubnet6 = {
    {"hosts_of_subnet6", kReads, "@search @after", kHostFragments},
    R"(SELECT @host6
       FROM (SELECT @keys FROM reservation_ipv6 @of_subnet) found @rows_of_keys)"};

inline constexpr Statement kHostForget = {
    {"host_forget", kWrites, "subnet:bigint identifier:text type:text"},
    R"(DELETE FROM reservation WHERE subnet_id = $subnet AND identifier = $identifier
       AND identifier_type = $type)"};

inline constexpr Statement kHostForget6 = {
    {"host_forget6", kWrites, "subnet:bigint identifier:text type:text"},
    R"(DELETE FROM reservation_ipv6 WHERE subnet_id = $subnet AND identifier = $identifier
       AND identifier_type = $type)"};

inline constexpr Statement kHostsLock = {
    {"hosts_lock", kWrites, "identifier:text[] type:text[] subnet:bigint[]", kHostFragments},
    R"(SELECT @host FROM reservation WHERE @listed FOR UPDATE)",
    R"(SELECT @host FROM reservation WHERE @listed)",
    R"(SELECT @host FROM reservation FORCE INDEX (PRIMARY) WHERE @listed FOR UPDATE)"};

inline constexpr Statement kHostsLock6 = {
    {"hosts_lock6", kWrites, "identifier:text[] type:text[] subnet:bigint[]", kHostFragments},
    R"(SELECT @host6 FROM reservation_ipv6 WHERE @listed FOR UPDATE)",
    R"(SELECT @host6 FROM reservation_ipv6 WHERE @listed)",
    R"(SELECT @host6 FROM reservation_ipv6 FORCE INDEX (PRIMARY) WHERE @listed FOR UPDATE)"};

inline constexpr Statement kHostsForget = {
    {"hosts_forget", kWrites, "identifier:text[] type:text[] subnet:bigint[]", kHostFragments},
    R"(DELETE FROM reservation WHERE @listed)", kAsAbove,
    R"(DELETE r FROM reservation r FORCE INDEX (PRIMARY) WHERE @listed)"};

inline constexpr Statement kHostsForget6 = {
    {"hosts_forget6", kWrites, "identifier:text[] type:text[] subnet:bigint[]", kHostFragments},
    R"(DELETE FROM reservation_ipv6 WHERE @listed)", kAsAbove,
    R"(DELETE r FROM reservation_ipv6 r FORCE INDEX (PRIMARY) WHERE @listed)"};

inline constexpr Statement kReservingSubnets = {
    {"reserving_subnets", kReads},
    R"(SELECT DISTINCT subnet_id FROM reservation)"};

inline constexpr Statement kReservingSubnets6 = {
    {"reserving_subnets6", kReads},
    R"(SELECT DISTINCT subnet_id FROM reservation_ipv6)"};

// clang-format on
}  // namespace leasehold::statements
