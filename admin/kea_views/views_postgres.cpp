// tidy: table
// PostgreSQL would let users write through a view of one table. A second, empty item in each FROM
// prevents that, and costs nothing.
#include <array>

#include "admin/kea_views/views.h"

namespace leasehold {
namespace {

constexpr std::array kPostgresViews = {
    KeaView{"schema_version", "SELECT 29 AS version, 0 AS minor"},
    KeaView{"lease_state", R"(
SELECT state::bigint, name::varchar(64)
  FROM (VALUES (0, 'default'), (1, 'declined'), (2, 'expired-reclaimed'), (3, 'released'), (4, 'registered')) AS t (state, name))"},
    KeaView{"lease6_types", R"(
SELECT lease_type::smallint, name::varchar(5) FROM (VALUES (0, 'IA_NA'), (1, 'IA_TA'), (2, 'IA_PD')) AS t (lease_type, name))"},
    KeaView{"host_identifier_type", R"(
SELECT type::smallint, name::varchar(32)
  FROM (VALUES (0, 'hw-address'), (1, 'duid'), (2, 'circuit-id'), (3, 'client-id'), (4, 'flex-id')) AS t (type, name))"},
    KeaView{"dhcp_option_scope", R"(
SELECT scope_id::smallint, scope_name::varchar(32)
  FROM (VALUES (0, 'global'), (1, 'subnet'), (2, 'client-class'), (3, 'host'), (4, 'shared-network'), (5, 'pool'),
               (6, 'pd-pool')) AS t (scope_id, scope_name))"},
    KeaView{"lease_hwaddr_source", R"(
SELECT hwaddr_source, ('HWADDR_SOURCE_' || name)::varchar(40) AS name
  FROM (VALUES (0, 'UNKNOWN'), (1, 'RAW'), (2, 'IPV6_LINK_LOCAL'), (4, 'DUID'), (8, 'CLIENT_ADDR_RELAY_OPTION'),
               (16, 'REMOTE_ID'), (32, 'SUBSCRIBER_ID'), (64, 'DOCSIS_CMTS'), (128, 'DOCSIS_MODEM')) AS t (hwaddr_source, name))"},
    // Kea stores the start of an infinite lease as its end.
    KeaView{"lease4", R"(
SELECT ('x' || encode(address, 'hex'))::bit(32)::bigint AS address, hwaddr, client_id, valid_lifetime,
       to_timestamp(CASE expires_at WHEN 9223372036854775807 THEN changed_at ELSE expires_at END / 1000000) AS expire,
       subnet_id, fqdn_forward <> 0 AS fqdn_fwd, fqdn_reverse <> 0 AS fqdn_rev, hostname::varchar(255), state::bigint,
       user_context::text, nullif(relay_id, '') AS relay_id, nullif(remote_id, '') AS remote_id, pool_id
  FROM {ours}.lease, (SELECT) AS read_only
 WHERE kind = 4)"},
    KeaView{"lease6", R"(
SELECT regexp_replace(encode(substr(address || '\x000000000000000000000000'::bytea, 1, 16), 'hex'), '(....)(?!$)', '\1:', 'g')::inet AS address,
       coalesce(nullif(client_id, ''), '\x000000') AS duid, valid_lifetime,
       to_timestamp(CASE expires_at WHEN 9223372036854775807 THEN changed_at ELSE expires_at END / 1000000) AS expire,
       subnet_id, preferred_lifetime AS pref_lifetime, (CASE kind WHEN 6 THEN 0 ELSE 2 END)::smallint AS lease_type,
       iaid::bit(32)::integer AS iaid, prefix_length::smallint AS prefix_len, fqdn_forward <> 0 AS fqdn_fwd,
       fqdn_reverse <> 0 AS fqdn_rev, hostname::varchar(255), state::bigint, hwaddr,
       (CASE hwaddr WHEN '' THEN 0 ELSE 1 END)::smallint AS hwtype, 0::smallint AS hwaddr_source, user_context::text, pool_id
  FROM {ours}.lease, (SELECT) AS read_only
 WHERE kind IN (6, 7))"},
    KeaView{"lease4_stat", R"(
SELECT subnet_id, state, count(*) AS leases FROM {kea}.lease4 WHERE state IN (0, 1) GROUP BY 1, 2)"},
    KeaView{"lease4_pool_stat", R"(
SELECT subnet_id, pool_id, state, count(*) AS leases FROM {kea}.lease4 WHERE state IN (0, 1) GROUP BY 1, 2, 3)"},
    KeaView{"lease6_stat", R"(
SELECT subnet_id, lease_type, state, count(*) AS leases FROM {kea}.lease6 WHERE state IN (0, 1, 4) GROUP BY 1, 2, 3)"},
    KeaView{"lease6_pool_stat", R"(
SELECT subnet_id, pool_id, lease_type, state, count(*) AS leases FROM {kea}.lease6 WHERE state IN (0, 1) GROUP BY 1, 2, 3, 4)"},
    KeaView{"hosts", R"(
SELECT host_id, decode(replace(identifier, ':', ''), 'hex') AS dhcp_identifier, type AS dhcp_identifier_type,
       subnet4 AS dhcp4_subnet_id, subnet6 AS dhcp6_subnet_id, coalesce(address - '0.0.0.0'::inet, 0) AS ipv4_address,
       coalesce(hostname, '')::varchar(255) AS hostname,
       coalesce(regexp_replace(classes4, '\s*,\s*', ',', 'g'), '')::varchar(255) AS dhcp4_client_classes,
       coalesce(regexp_replace(classes6, '\s*,\s*', ',', 'g'), '')::varchar(255) AS dhcp6_client_classes,
       coalesce(next_server - '0.0.0.0'::inet, 0) AS dhcp4_next_server,
       coalesce(server_hostname, '')::varchar(64) AS dhcp4_server_hostname,
       coalesce(boot_file_name, '')::varchar(128) AS dhcp4_boot_file_name, user_context, NULL::varchar(32) AS auth_key
  FROM (SELECT host_id, identifier, identifier_type, subnet_id AS subnet4, NULL::bigint AS subnet6, address, hostname,
               client_classes AS classes4, NULL AS classes6, next_server, server_hostname, boot_file_name, user_context
          FROM ({hosts4}) AS h
        UNION ALL
        SELECT host_id, identifier, identifier_type, NULL, subnet_id, NULL, max(hostname), NULL, max(client_classes),
               NULL, NULL, NULL, max(user_context)
          FROM ({hosts6}) AS h GROUP BY host_id, identifier, identifier_type, subnet_id) AS host
  JOIN {kea}.host_identifier_type ON name = identifier_type)"},
    KeaView{"ipv6_reservations", R"(
SELECT (row_number() OVER (ORDER BY host_id, number))::integer AS reservation_id, address, prefix_len,
       (CASE prefix_len WHEN 128 THEN 0 ELSE 2 END)::smallint AS type, NULL::integer AS dhcp6_iaid, host_id, excluded_prefix,
       coalesce(excluded_prefix_len, 0)::smallint AS excluded_prefix_len
  FROM ({hosts6}) AS h
 WHERE address IS NOT NULL)"},
    KeaView{"dhcp{46}_options", R"(
SELECT (row_number() OVER (ORDER BY host_id, place))::integer AS option_id,
       coalesce(substring(item ->> 'code' FROM '^[0-9]{1,5}$')::integer, standard.code)::{code_type} AS code,
       CASE WHEN is_text OR data = '' THEN NULL
            WHEN data LIKE '''%''' THEN convert_to(substr(data, 2, length(data) - 2), 'UTF8')
            WHEN digits ~ '^([0-9a-f]{2})*$' THEN decode(digits, 'hex') END AS value,
       CASE WHEN is_text THEN nullif(data, '') END AS formatted_value, in_space::varchar(128) AS space,
       coalesce(item ->> 'always-send' = 'true', false) AS persistent, NULL::varchar(128) AS dhcp_client_class,
       NULL::bigint AS dhcp{46}_subnet_id, host_id, 3::smallint AS scope_id, item ->> 'user-context' AS user_context,
       NULL::varchar(128) AS shared_network_name, NULL::bigint AS pool_id, {pd_pool}
       NULL::timestamptz AS modification_ts, coalesce(item ->> 'never-send' = 'true', false) AS cancelled,
       item ->> 'client-classes' AS client_classes
  FROM ({hosts{46}}) AS h
 CROSS JOIN LATERAL json_array_elements(option_data::json) WITH ORDINALITY AS items (item, place)
 CROSS JOIN LATERAL (SELECT coalesce(item ->> 'space', 'dhcp{46}') AS in_space, coalesce(item ->> 'data', '') AS data,
                            coalesce(item ->> 'csv-format', 'true') <> 'false' AS is_text) AS said
 CROSS JOIN LATERAL (SELECT regexp_replace(regexp_replace(lower(data), '\m([0-9a-f])\M', '0\1', 'g'), '^0x|[: ]', '', 'g')
                            AS digits) AS hexadecimal
  LEFT JOIN ({codes}) AS standard ON standard.space = in_space AND standard.name = item ->> 'name')"},
};

constexpr KeaViewDialect kPostgresKeaViews = {
    .list_tables = R"(SELECT c.relname || CASE c.relkind WHEN 'v' THEN ' view' ELSE '' END
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname = '{name}' AND c.relkind IN ('r', 'p', 'v', 'm', 'f'))",
    // IF NOT EXISTS would need the right to create schemas even if this one exists.
    .create_schema = R"(DO $$ BEGIN
    IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '{name}') THEN CREATE SCHEMA {kea}; END IF;
END $$)",
    .create_function =
        R"(CREATE OR REPLACE FUNCTION {kea}.colonSeparatedHex(hex text) RETURNS text LANGUAGE sql IMMUTABLE
    AS $$ SELECT lower(regexp_replace(repeat('0', length(hex) % 2) || hex, '(..)(?!$)', '\1:', 'g')) $$)",
    .create_view = "CREATE OR REPLACE VIEW",
    .hosts4 =
        R"(SELECT (2 * row_number() OVER (ORDER BY identifier, identifier_type, subnet_id) - 1)::integer AS host_id, *
               FROM {ours}.reservation)",
    .hosts6 =
        R"(SELECT (2 * dense_rank() OVER (ORDER BY identifier, identifier_type, subnet_id))::integer AS host_id, *
               FROM {ours}.reservation_ipv6)",
    .pd_pool = "NULL::bigint AS pd_pool_id,",
    .views = kPostgresViews,
    .grants =
        "  GRANT USAGE ON SCHEMA {kea} TO READER;\n"
        "  GRANT SELECT ON ALL TABLES IN SCHEMA {kea} TO READER;\n"
        "  ALTER ROLE READER SET search_path = {kea};",
};

}  // namespace

const KeaViewDialect& kea_views_postgres() { return kPostgresKeaViews; }

}  // namespace leasehold
