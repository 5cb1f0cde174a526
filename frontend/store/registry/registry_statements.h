#pragma once
// The statements about `frontend`, `configured_pool`, `gossip_key` and `server_duid`. Ages are
// microseconds.

#include "store/registry/frontend_registry.h"
#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kRegistryFragments[] = {
    {"details", R"(instance, server_identifiers, gossip_address, gossip_port, version, state)"},
    {"pool", R"(kind, subnet_id, prefix, shared_network, pool_id, first_address, last_address,
        prefix_length, addresses, frontend, configured_at)"},
    // Releases before 0.5 write the raw clock, which may be ahead.
    {"long_gone", R"((state = @left AND seen_at < @now - $age
                      OR seen_at > @now + $age AND seen_at > @clock + $age))"},
    number("not_serving", FrontendState::NotServing),
    number("left", FrontendState::Left)};

inline constexpr Statement kSchemaWanted = {
    {"schema_wanted", kReads},
    R"(SELECT oldest_compatible FROM schema_version ORDER BY version DESC LIMIT 1)"};

/// Without frontends, one row only tells the time.
inline constexpr Statement kFrontendRead = {
    {"frontend_read", kReads, "limit:bigint", kRegistryFragments},
    R"(SELECT d.now, name, @details, started_at, seen_at
       FROM (SELECT @now AS now) d LEFT JOIN frontend ON TRUE
       ORDER BY seen_at DESC LIMIT $limit)",
    kAsAbove,
    R"(SELECT d.now, CONVERT(name USING utf8mb4) AS name, @details, started_at, seen_at
       FROM (SELECT @now AS now) d LEFT JOIN frontend ON TRUE
       ORDER BY seen_at DESC LIMIT $limit)"};

inline constexpr Statement kFrontendLock = {
    {"frontend_lock", kWrites, "name:text", kRegistryFragments},
    R"(SELECT @now AS now, name, @details, started_at, seen_at
       FROM frontend WHERE name = $name FOR UPDATE)",
    // SQLite's BEGIN IMMEDIATE has locked everything.
    R"(SELECT @now AS now, name, @details, started_at, seen_at
       FROM frontend WHERE name = $name)",
    R"(SELECT @now AS now, CONVERT(name USING utf8mb4) AS name, @details, started_at, seen_at
       FROM frontend WHERE name = $name FOR UPDATE)"};

/// A missing row cannot be locked, so of two frontends that start under one name, the second waits
/// here. kFrontendBeat treats this row as that of an earlier instance.
inline constexpr Statement kFrontendFirst = {
    {"frontend_first", kWrites, "name:text", kRegistryFragments},
    R"(INSERT INTO frontend (name, @details, started_at, seen_at)
       VALUES ($name, 0, '', '', 0, '', @not_serving, 0, 0) ON CONFLICT (name) DO NOTHING)",
    kAsAbove,
    R"(INSERT INTO frontend (name, @details, started_at, seen_at)
       VALUES ($name, 0, '', '', 0, '', @not_serving, 0, 0)
       ON DUPLICATE KEY UPDATE name = frontend.name)"};

/// A new instance moves started_at forward by a second at least, even if the database's clock went
/// back. So it outranks its predecessor, which may have raised its incarnation by some microseconds
/// (cluster/member.h).
inline constexpr Statement kFrontendBeat = {
    {"frontend_beat", kWrites, "name:text instance:bigint identifiers:text gossip_address:text "
     "gossip_port:integer version:text state:smallint", kRegistryFragments},
    R"(INSERT INTO frontend AS f (name, @details, started_at, seen_at)
       SELECT $name..state, t.now, t.now
       FROM (SELECT @now AS now) t
       ON CONFLICT (name) DO UPDATE SET
       started_at = CASE WHEN f.instance = EXCLUDED.instance THEN f.started_at
                    ELSE greatest(EXCLUDED.started_at, f.started_at + 1000000) END,
       @replace(@details, seen_at))",
    // WHERE TRUE: without it SQLite takes ON for a part of a join.
    R"(INSERT INTO frontend AS f (name, @details, started_at, seen_at)
       SELECT $name..state, t.now, t.now FROM (SELECT @now AS now) t WHERE TRUE
       ON CONFLICT (name) DO UPDATE SET
       started_at = CASE WHEN f.instance = EXCLUDED.instance THEN f.started_at
                    ELSE max(EXCLUDED.started_at, f.started_at + 1000000) END, @replace(@details,
       seen_at))",
    // started_at first: assignments run left to right, and it compares the old instance.
    R"(INSERT INTO frontend (name, @details, started_at, seen_at)
       SELECT $name..state, t.now, t.now FROM (SELECT @now AS now) t
       ON DUPLICATE KEY UPDATE
       started_at = IF(frontend.instance = VALUES(instance), frontend.started_at,
                       GREATEST(VALUES(started_at), frontend.started_at + 1000000)),
       @replace(@details, seen_at))"};

inline constexpr Statement kFrontendForget = {
    {"frontend_forget", kWrites, "age:bigint", kRegistryFragments},
    R"(DELETE FROM frontend WHERE name IN (SELECT name FROM frontend
         WHERE @long_gone
         ORDER BY name FOR UPDATE SKIP LOCKED))",
    R"(DELETE FROM frontend WHERE @long_gone)",
    // Frontends that beat at once hold their own rows; a DELETE that walks the table would wait for
    // each of them, and they for each other. The LIMIT keeps the inner SELECT a table of its own.
    R"(DELETE f FROM (SELECT name FROM frontend WHERE @long_gone
                      ORDER BY name LIMIT 1000 FOR UPDATE SKIP LOCKED) old
       STRAIGHT_JOIN frontend f ON f.name = old.name)"};

inline constexpr Statement kFrontendLeave = {
    {"frontend_leave", kWrites, "name:text instance:bigint", kRegistryFragments},
    R"(UPDATE frontend SET state = @left, seen_at = @now
       WHERE name = $name AND instance = $instance AND state <> @left)"};

/// Naming the kinds lets the primary key find the range of subnets.
inline constexpr Statement kPoolsClear = {
    {"pools_clear", kWrites, "frontend:text first_subnet:bigint last_subnet:bigint"},
    R"(DELETE FROM configured_pool WHERE frontend = $frontend
       AND subnet_id >= $first_subnet AND subnet_id <= $last_subnet)",
    R"(DELETE FROM configured_pool
       WHERE frontend = $frontend AND kind IN (@ipv4, @ipv6, @prefix) AND subnet_id >= $first_subnet
       AND subnet_id <= $last_subnet)"};

inline constexpr Statement kPoolsWrite = {
    {"pools_write", kWrites, "kind:smallint[] subnet:bigint[] prefix:text[] network:text[] "
     "pool:bigint[] first:bytea[] last:bytea[] length:smallint[] addresses:bigint[] frontend:text "
     "configured_at:bigint", kRegistryFragments},
    R"(INSERT INTO configured_pool (@pool)
       SELECT v.*, $frontend, $configured_at
       FROM unnest($kind..addresses) AS v)",
    R"(INSERT INTO configured_pool (@pool) VALUES {($kind..configured_at)})"};

inline constexpr Statement kPoolsForget = {
    {"pools_forget", kWrites, "age:bigint"},
    R"(DELETE FROM configured_pool
       WHERE (configured_at < @now - $age OR configured_at > @now + $age)
       AND NOT EXISTS (SELECT 1 FROM frontend WHERE name = configured_pool.frontend))"};

inline constexpr Statement kGossipKeys = {
    {"gossip_keys", kReads},
    R"(SELECT secret FROM gossip_key ORDER BY key_id DESC LIMIT 16)"};

inline constexpr Statement kMakeGossipKey = {
    {"make_gossip_key", kWrites, "secret:bytea"},
    R"(INSERT INTO gossip_key (key_id, secret, created_at)
       SELECT 1, $secret, @now WHERE NOT EXISTS (SELECT 1 FROM gossip_key))",
    kAsAbove,
    R"(INSERT INTO gossip_key (key_id, secret, created_at)
       SELECT 1, $secret, @now FROM (SELECT 1) t WHERE NOT EXISTS (SELECT 1 FROM gossip_key))"};

/// New clients get the first.
inline constexpr Statement kServerDuids = {
    {"server_duids", kReads},
    R"(SELECT duid FROM server_duid ORDER BY duid_id DESC LIMIT 64)"};

/// An added DUID comes last, so that new clients do not take the cluster for the server that it
/// stems from.
inline constexpr Statement kAddServerDuid = {
    {"add_server_duid", kWrites, "duid:bytea"},
    R"(INSERT INTO server_duid (duid_id, duid, created_at)
       SELECT t.next_id, $duid, @now
       FROM (SELECT coalesce(min(duid_id), 2) - 1 AS next_id FROM server_duid) t
       WHERE NOT EXISTS (SELECT 1 FROM server_duid WHERE duid = $duid))"};

// clang-format on
}  // namespace leasehold::statements
