#pragma once
// The statements of DeviceStore, OtherServerStore and RelayStore. Clients' texts are stored as
// octets, so that every database compares them alike.

#include "store/devices/device.h"
#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kDeviceFragments[] = {
    number("unused", DeviceState::Reserved),
    {"values", R"(kind, subnet_id, state, reserved, used, since, prefix_length, identifier_type,
        identifier, hwaddr, circuit_id, search_text, hostname, maker, device_kind, vendor_class,
        remark)"},
    // MariaDB and MySQL go on with a query that the frontend has given up, so repeated searches
    // would pile up. Each reads only its own comment.
    {"scan", "SELECT", "SELECT",
     "/*M! SET STATEMENT max_statement_time = 5 FOR */ SELECT /*+ MAX_EXECUTION_TIME(5000) */"},
    {"between", "device_key > $after AND device_key < $before"},
    {"has", "position(# IN search_text) > 0", "instr(search_text, #) > 0"},
    {"filter", "after:bytea before:bytea states:smallint[] kind:smallint reserved:smallint "
        "unused_at:bigint any_subnet:smallint subnets4:bigint[] subnets6:bigint[] text:bytea "
        "other_text:bytea limit:bigint"},
    {"filtered", R"(FROM device WHERE @between AND ($kind = 0 OR kind = $kind)
        AND ($any_subnet = 1 OR kind = @ipv4 AND subnet_id IN ($subnets4*)
                             OR kind <> @ipv4 AND subnet_id IN ($subnets6*))
        AND state IN ($states*) AND ($reserved = 0 OR reserved = 1)
        AND ($unused_at = 0 OR state = @unused AND since <= $unused_at)
        AND (length($text) = 0 OR @has($text) OR length($other_text) > 0 AND @has($other_text)))"},
    // The numbers are those of DeviceSort. `blank` stands in for an empty text.
    {"sorting", "sort:smallint blank:bytea from_number:bigint from_text:bytea from_key:bytea"},
    {"number", "CASE $sort WHEN 5 THEN since ELSE 0 END"},
    {"or_blank", "CASE WHEN length(#) = 0 THEN $blank ELSE # END"},
    {"text", R"(CASE $sort WHEN 1 THEN @or_blank(hostname) WHEN 2 THEN @or_blank(hwaddr)
        WHEN 3 THEN @or_blank(maker) WHEN 4 THEN @or_blank(device_kind) ELSE $blank END)"},
    {"beyond", R"((length($from_key) = 0
        OR (@number, @text, device_key) # ($from_number, $from_text, $from_key)))"}};

/// Sessions avoid sequential scans and reuse their plans, which suits claims but not searches.
inline constexpr Statement kPlanSearch = {
    {"plan_search", kReads},
    R"(SELECT set_config('enable_seqscan', 'on', true), set_config('jit', 'off', true),
              set_config('plan_cache_mode', 'force_custom_plan', true))", kNone};

// These four return only keys, because narrow rows sort faster.
inline constexpr Statement kDevicesUp = {
    {"devices_up", kReads, "@filter", kDeviceFragments},
    R"(@scan device_key @filtered ORDER BY device_key LIMIT $limit)"};

inline constexpr Statement kDevicesDown = {
    {"devices_down", kReads, "@filter", kDeviceFragments},
    R"(@scan device_key @filtered ORDER BY device_key DESC LIMIT $limit)"};

inline constexpr Statement kDevicesSortedUp = {
    {"devices_sorted_up", kReads, "@filter @sorting", kDeviceFragments},
    R"(@scan device_key @filtered AND @beyond(>)
       ORDER BY @number, @text, device_key LIMIT $limit)"};

inline constexpr Statement kDevicesSortedDown = {
    {"devices_sorted_down", kReads, "@filter @sorting", kDeviceFragments},
    R"(@scan device_key @filtered AND @beyond(<)
       ORDER BY @number DESC, @text DESC, device_key DESC LIMIT $limit)"};

inline constexpr Statement kDevicesCount = {
    {"devices_count", kReads, "@filter", kDeviceFragments},
    R"(@scan count(*) FROM (SELECT kind @filtered LIMIT $limit) page)"};

inline constexpr Statement kDevicesAt = {
    {"devices_at", kReads, "keys:bytea[]", kDeviceFragments},
    R"(SELECT device_key, @values FROM device WHERE device_key IN ($keys*))"};

/// The upper bound stays outside, as in kIndexChanges.
inline constexpr Statement kDevicesBetween = {
    {"devices_between", kReads, "after:bytea before:bytea limit:bigint", kDeviceFragments},
    R"(SELECT * FROM (SELECT device_key, @values FROM device WHERE device_key > $after
                      ORDER BY device_key LIMIT $limit) page
       WHERE device_key < $before ORDER BY device_key)"};

inline constexpr Statement kDevicesWrite = {
    {"devices_write", kWrites, "key:bytea[] kind:smallint[] subnet:bigint[] state:smallint[] "
     "reserved:smallint[] used:smallint[] since:bigint[] length:smallint[] type:smallint[] "
     "identifier:bytea[] hwaddr:bytea[] circuit_id:bytea[] search_text:bytea[] hostname:bytea[] "
     "maker:bytea[] device_kind:bytea[] vendor_class:bytea[] remark:bytea[]", kDeviceFragments},
    R"(INSERT INTO device (device_key, @values) SELECT * FROM unnest($key..remark)
       @on_conflict(device_key) @replace(@values))",
    R"(INSERT INTO device (device_key, @values) VALUES {($key..remark)}
       @on_conflict(device_key) @replace(@values))"};

inline constexpr Statement kDevicesDelete = {
    {"devices_delete", kWrites, "keys:bytea[]"},
    R"(DELETE FROM device WHERE device_key IN ($keys*))"};

inline constexpr Statement kDeviceLeases = {
    {"device_leases", kReads, "addresses:bytea[]"},
    R"(SELECT @all FROM lease WHERE address IN ($addresses*))"};

/// Rows: 0 and the time; 1 and the address of a changed lease; 2 and a sighting.
inline constexpr Statement kDeviceNews = {
    {"device_news", kReads, "since:bigint after:bytea before:bytea limit:bigint", kDeviceFragments},
    R"(SELECT 2, client_hash, device_key, vendor_class
       FROM (SELECT * FROM device_sighting WHERE @between ORDER BY device_key LIMIT $limit) s
       UNION ALL SELECT 1, 0, address, NULL
       FROM (SELECT address FROM lease WHERE changed_at >= $since
             ORDER BY changed_at DESC LIMIT $limit) c
       UNION ALL SELECT 0, @now, NULL, NULL)"};

inline constexpr Statement kSightingsAdd = {
    {"sightings_add", kWrites, "key:bytea[] client:bigint[] vendor_class:bytea[]"},
    R"(INSERT INTO device_sighting (device_key, client_hash, vendor_class)
       SELECT * FROM unnest($key..vendor_class)
       @on_conflict(device_key) @replace(client_hash, vendor_class))",
    R"(INSERT INTO device_sighting (device_key, client_hash, vendor_class)
       VALUES {($key..vendor_class)}
       @on_conflict(device_key) @replace(client_hash, vendor_class))"};

inline constexpr Statement kSightingsDelete = {
    {"sightings_delete", kWrites, "keys:bytea[]"},
    R"(DELETE FROM device_sighting WHERE device_key IN ($keys*))"};

inline constexpr Statement kDeviceProgress = {
    {"device_progress", kReads},
    R"(SELECT d.now, family FROM (SELECT @now AS now) d
       LEFT JOIN device_progress ON complete_until > d.now)"};

inline constexpr Statement kDeviceProgressWrite = {
    {"device_progress_write", kWrites, "family:smallint until:bigint"},
    R"(INSERT INTO device_progress (family, complete_until) VALUES ($family, $until)
       @on_conflict(family) @replace(complete_until))"};

inline constexpr Statement kOtherServers = {
    {"other_servers", kReads, "limit:bigint"},
    R"(SELECT @now, family, identifier, subnet_id, first_seen, last_seen, client, address
       FROM other_server ORDER BY last_seen DESC LIMIT $limit)"};

inline constexpr Statement kOtherServerAdd = {
    {"other_server_add", kWrites, "family:smallint identifier:bytea subnet:bigint client:bytea "
     "address:bytea"},
    R"(INSERT INTO other_server (family, identifier, subnet_id, client, address, first_seen,
                                 last_seen) VALUES ($family..address, @now, @now)
       @on_conflict(family, identifier, subnet_id) @replace(client, address, last_seen))"};

inline constexpr Statement kOtherServerDelete = {
    {"other_server_delete", kWrites, "family:smallint identifier:bytea"},
    R"(DELETE FROM other_server WHERE family = $family AND identifier = $identifier)"};

inline constexpr Statement kOtherServersForget = {
    {"other_servers_forget", kWrites, "until:bigint"},
    R"(DELETE FROM other_server WHERE last_seen <= $until)"};

inline constexpr Statement kRelaysHeard = {
    {"relays_heard", kReads},
    R"(SELECT @now, relay, frontend, first_seen, last_seen, per_minute FROM relay_heard)"};

inline constexpr Statement kRelayHeardAdd = {
    {"relay_heard_add", kWrites, "relay:text frontend:text age:bigint per_minute:bigint"},
    R"(INSERT INTO relay_heard (relay, frontend, first_seen, last_seen, per_minute)
       VALUES ($relay, $frontend, @now - $age, @now - $age, $per_minute)
       @on_conflict(relay, frontend) @replace(last_seen, per_minute))"};

inline constexpr Statement kRelaysForget = {
    {"relays_forget", kWrites, "age:bigint"},
    R"(DELETE FROM relay_heard WHERE last_seen < @now - $age)"};

inline constexpr Statement kRelaySubnets = {
    {"relay_subnets", kReads},
    R"(SELECT relay, subnet_id FROM relay_subnet ORDER BY relay, subnet_id)"};

inline constexpr Statement kRelaySubnetAdd = {
    {"relay_subnet_add", kWrites, "relay:text subnet:bigint"},
    R"(INSERT INTO relay_subnet (relay, subnet_id, last_seen) VALUES ($relay, $subnet, @now)
       @on_conflict(relay, subnet_id) @replace(last_seen))"};

inline constexpr Statement kRelaySubnetsForget = {
    {"relay_subnets_forget", kWrites, "age:bigint"},
    R"(DELETE FROM relay_subnet WHERE last_seen < @now - $age)"};

// clang-format on
}  // namespace leasehold::statements
