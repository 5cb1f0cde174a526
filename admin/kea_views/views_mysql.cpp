// tidy: table
// With TEMPTABLE the views are read-only, their columns compare like those of a table in every
// session's collation, and the server indexes them for joins. Texts ignore case, as in Kea.
#include <array>

#include "admin/kea_views/views.h"

namespace leasehold {
namespace {

constexpr std::array kMySqlViews = {
    KeaView{"schema_version", "SELECT 30 AS version, 0 AS minor"},
    KeaView{"lease_state", R"(
SELECT 0 AS state, 'default' AS name UNION ALL SELECT 1, 'declined' UNION ALL SELECT 2, 'expired-reclaimed'
UNION ALL SELECT 3, 'released' UNION ALL SELECT 4, 'registered')"},
    KeaView{"lease6_types", R"(
SELECT 0 AS lease_type, 'IA_NA' AS name UNION ALL SELECT 1, 'IA_TA' UNION ALL SELECT 2, 'IA_PD')"},
    KeaView{"host_identifier_type", R"(
SELECT 0 AS type, 'hw-address' AS name UNION ALL SELECT 1, 'duid' UNION ALL SELECT 2, 'circuit-id'
UNION ALL SELECT 3, 'client-id' UNION ALL SELECT 4, 'flex-id')"},
    KeaView{"dhcp_option_scope", R"(
SELECT 0 AS scope_id, 'global' AS scope_name UNION ALL SELECT 1, 'subnet' UNION ALL SELECT 2, 'client-class'
UNION ALL SELECT 3, 'host' UNION ALL SELECT 4, 'shared-network' UNION ALL SELECT 5, 'pool' UNION ALL SELECT 6, 'pd-pool')"},
    KeaView{"lease_hwaddr_source", R"(
SELECT 0 AS hwaddr_source, 'HWADDR_SOURCE_UNKNOWN' AS name UNION ALL SELECT 1, 'HWADDR_SOURCE_RAW'
UNION ALL SELECT 2, 'HWADDR_SOURCE_IPV6_LINK_LOCAL' UNION ALL SELECT 4, 'HWADDR_SOURCE_DUID'
UNION ALL SELECT 8, 'HWADDR_SOURCE_CLIENT_ADDR_RELAY_OPTION' UNION ALL SELECT 16, 'HWADDR_SOURCE_REMOTE_ID'
UNION ALL SELECT 32, 'HWADDR_SOURCE_SUBSCRIBER_ID' UNION ALL SELECT 64, 'HWADDR_SOURCE_DOCSIS_CMTS'
UNION ALL SELECT 128, 'HWADDR_SOURCE_DOCSIS_MODEM')"},
    // Kea stores the start of an infinite lease as its end. Its TIMESTAMP is shown in the session's
    // time zone, and ends in 2038.
    KeaView{"lease4", R"(
SELECT CAST(CONV(HEX(address), 16, 10) AS UNSIGNED) AS address, hwaddr, NULLIF(client_id, '') AS client_id, valid_lifetime,
       FROM_UNIXTIME(LEAST(IF(expires_at = 9223372036854775807, changed_at, expires_at) DIV 1000000, 2147483647)) AS expire,
       subnet_id, fqdn_forward AS fqdn_fwd, fqdn_reverse AS fqdn_rev, hostname COLLATE utf8mb4_general_ci AS hostname, state,
       NULLIF(user_context, '') COLLATE utf8mb4_general_ci AS user_context,
       NULLIF(relay_id, '') AS relay_id, NULLIF(remote_id, '') AS remote_id, pool_id
  FROM {ours}.lease
 WHERE kind = 4)"},
    KeaView{"lease6", R"(
SELECT CAST(address AS BINARY(16)) AS address, IF(client_id = '', x'000000', client_id) AS duid, valid_lifetime,
       FROM_UNIXTIME(LEAST(IF(expires_at = 9223372036854775807, changed_at, expires_at) DIV 1000000, 2147483647)) AS expire,
       subnet_id, preferred_lifetime AS pref_lifetime, IF(kind = 6, 0, 2) AS lease_type, iaid, prefix_length AS prefix_len,
       fqdn_forward AS fqdn_fwd, fqdn_reverse AS fqdn_rev, hostname COLLATE utf8mb4_general_ci AS hostname,
       NULLIF(hwaddr, '') AS hwaddr, IF(hwaddr = '', NULL, 1) AS hwtype, IF(hwaddr = '', NULL, 0) AS hwaddr_source, state,
       NULLIF(user_context, '') COLLATE utf8mb4_general_ci AS user_context, pool_id
  FROM {ours}.lease
 WHERE kind IN (6, 7))"},
    KeaView{"lease4_stat", R"(
SELECT subnet_id, state, COUNT(*) AS leases FROM {ours}.lease WHERE kind = 4 AND state IN (0, 1) GROUP BY subnet_id, state)"},
    KeaView{"lease4_pool_stat", R"(
SELECT subnet_id, pool_id, state, COUNT(*) AS leases
  FROM {ours}.lease WHERE kind = 4 AND state IN (0, 1) GROUP BY subnet_id, pool_id, state)"},
    KeaView{"lease6_stat", R"(
SELECT subnet_id, IF(kind = 6, 0, 2) AS lease_type, state, COUNT(*) AS leases
  FROM {ours}.lease WHERE kind IN (6, 7) AND state IN (0, 1, 4) GROUP BY subnet_id, kind, state)"},
    KeaView{"lease6_pool_stat", R"(
SELECT subnet_id, pool_id, IF(kind = 6, 0, 2) AS lease_type, state, COUNT(*) AS leases
  FROM {ours}.lease WHERE kind IN (6, 7) AND state IN (0, 1) GROUP BY subnet_id, pool_id, kind, state)"},
    KeaView{"hosts", R"(
SELECT host_id, CAST(UNHEX(REPLACE(identifier, ':', '')) AS BINARY) AS dhcp_identifier,
       FIELD(identifier_type, 'duid', 'circuit-id', 'client-id', 'flex-id') AS dhcp_identifier_type,
       subnet4 AS dhcp4_subnet_id, subnet6 AS dhcp6_subnet_id, INET_ATON(address) AS ipv4_address,
       COALESCE(hostname, '') COLLATE utf8mb4_general_ci AS hostname,
       LEFT(COALESCE(REGEXP_REPLACE(classes4, ' *, *', ','), ''), 255) COLLATE utf8mb4_general_ci AS dhcp4_client_classes,
       LEFT(COALESCE(REGEXP_REPLACE(classes6, ' *, *', ','), ''), 255) COLLATE utf8mb4_general_ci AS dhcp6_client_classes,
       INET_ATON(COALESCE(next_server, '0.0.0.0')) AS dhcp4_next_server,
       COALESCE(server_hostname, '') COLLATE utf8mb4_general_ci AS dhcp4_server_hostname,
       COALESCE(boot_file_name, '') COLLATE utf8mb4_general_ci AS dhcp4_boot_file_name,
       user_context COLLATE utf8mb4_general_ci AS user_context, CAST('' AS CHAR(32)) AS auth_key
  FROM (SELECT host_id, identifier, identifier_type, subnet_id AS subnet4, NULL AS subnet6, address, hostname,
               client_classes AS classes4, NULL AS classes6, next_server, server_hostname, boot_file_name, user_context
          FROM ({hosts4}) AS h
        UNION ALL
        SELECT host_id, identifier, identifier_type, NULL, subnet_id, NULL, MAX(hostname), NULL, MAX(client_classes),
               NULL, NULL, NULL, MAX(user_context)
          FROM ({hosts6}) AS h GROUP BY host_id, identifier, identifier_type, subnet_id) AS host)"},
    KeaView{"ipv6_reservations", R"(
SELECT ROW_NUMBER() OVER (ORDER BY host_id, number) AS reservation_id, CAST(INET6_ATON(address) AS BINARY(16)) AS address,
       prefix_len, IF(prefix_len = 128, 0, 2) AS type, CAST(NULL AS UNSIGNED) AS dhcp6_iaid, host_id,
       CAST(INET6_ATON(excluded_prefix) AS BINARY(16)) AS excluded_prefix, COALESCE(excluded_prefix_len, 0) AS excluded_prefix_len
  FROM ({hosts6}) AS h
 WHERE address IS NOT NULL)"},
    KeaView{"dhcp{46}_options", R"(
SELECT ROW_NUMBER() OVER (ORDER BY host_id, place) AS option_id, COALESCE(item.code, standard.code) AS code,
       CASE WHEN COALESCE(csv, 'true') NOT IN ('false', '0') OR data = '' THEN NULL
            WHEN data LIKE '''%''' THEN CAST(SUBSTR(data, 2, CHAR_LENGTH(data) - 2) AS BINARY)
            ELSE UNHEX(REGEXP_REPLACE(REGEXP_REPLACE(data, '(?<![^: ])(?=[0-9a-f]([: ]|$))', '0'), '^0x|[: ]', '')) END AS value,
       IF(COALESCE(csv, 'true') IN ('false', '0'), NULL, NULLIF(data, '')) AS formatted_value,
       COALESCE(item.space, 'dhcp{46}') AS space, COALESCE(always_send IN ('true', '1'), 0) AS persistent,
       CAST(NULL AS CHAR(128)) AS dhcp_client_class, CAST(NULL AS UNSIGNED) AS dhcp{46}_subnet_id, host_id, 3 AS scope_id,
       CAST(context AS CHAR) AS user_context, CAST(NULL AS CHAR(128)) AS shared_network_name, CAST(NULL AS UNSIGNED) AS pool_id,
       {pd_pool} CAST(NULL AS DATETIME) AS modification_ts,
       COALESCE(never_send IN ('true', '1'), 0) AS cancelled, CAST(classes AS CHAR) AS client_classes
  FROM ({hosts{46}}) AS h
 CROSS JOIN JSON_TABLE(h.option_data, '$[*]' COLUMNS (
            place FOR ORDINALITY, code integer PATH '$.code',
            name varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci PATH '$.name',
            space varchar(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci PATH '$.space',
            data text CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci PATH '$.data',
            csv varchar(5) PATH '$."csv-format"', always_send varchar(5) PATH '$."always-send"',
            never_send varchar(5) PATH '$."never-send"', context json PATH '$."user-context"',
            classes json PATH '$."client-classes"')) AS item
  LEFT JOIN ({codes}) AS standard
         ON standard.space COLLATE utf8mb4_general_ci = COALESCE(item.space, 'dhcp{46}')
        AND standard.name COLLATE utf8mb4_general_ci = item.name)"},
};

constexpr KeaViewDialect kMySqlKeaViews = {
    .list_tables = R"(SELECT CONCAT(TABLE_NAME, IF(TABLE_TYPE = 'VIEW', ' view', ''))
        FROM information_schema.TABLES WHERE TABLE_SCHEMA = '{name}')",
    .create_schema = "CREATE DATABASE IF NOT EXISTS {kea}",
    .create_function = "",  // with a binary log, only an administrator may create one
    .create_view = "CREATE OR REPLACE ALGORITHM = TEMPTABLE VIEW",
    .hosts4 =
        R"(SELECT 2 * ROW_NUMBER() OVER (ORDER BY identifier, identifier_type, subnet_id) - 1 AS host_id, r.*
               FROM {ours}.reservation AS r)",
    .hosts6 =
        R"(SELECT 2 * DENSE_RANK() OVER (ORDER BY identifier, identifier_type, subnet_id) AS host_id, r.*
               FROM {ours}.reservation_ipv6 AS r)",
    .pd_pool = "CAST(NULL AS UNSIGNED) AS pd_pool_id,",
    .views = kMySqlViews,
    .grants = "  GRANT SELECT ON {kea}.* TO READER;",
};

}  // namespace

const KeaViewDialect& kea_views_mysql() { return kMySqlKeaViews; }

}  // namespace leasehold
