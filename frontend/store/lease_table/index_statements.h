#pragma once
// The statements about `lease_index`, `lease_index_state` and `lease_count` (sql_lease_index.h).

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kIndexFragments[] = {
    {"indexed",
     "address, kind, subnet_id, pool_id, state, hwaddr_hash, client_id_hash, hostname_hash"},
    {"counted", R"(kind, subnet_id, pool_id, assigned, declined, given, reclaimed,
                   reclaimed_declined, version)"}};

inline constexpr Statement kIndexState = {
    {"index_state", kReads, "version:bigint"},
    R"(SELECT @now AS now, s.version, s.turned_at, s.changed_at,
              s.changed_address, s.walked_address, s.complete, c.kind, c.subnet_id, c.pool_id,
              c.assigned, c.declined, c.given, c.reclaimed, c.reclaimed_declined
       FROM lease_index_state s LEFT JOIN lease_count c ON c.version > $version)"};

/// Continues as kChangedSince does. Rows: the lease columns. The upper bound stays outside. With
/// both bounds PostgreSQL would expect few rows, and might sort the whole backlog for each page.
inline constexpr Statement kIndexChanges = {
    {"index_changes", kReads, "since:bigint after:bytea until:bigint limit:bigint"},
    R"(SELECT * FROM (SELECT @all FROM lease
         WHERE changed_at >= $since AND (changed_at > $since OR address > $after)
         ORDER BY changed_at, address LIMIT $limit) page
       WHERE changed_at < $until ORDER BY changed_at, address)"};

inline constexpr Statement kIndexRows = {
    {"index_rows", kReads, "addresses:bytea[] after:bytea to:bytea", kIndexFragments},
    R"(SELECT @indexed FROM lease_index WHERE address IN ($addresses*)
       UNION ALL SELECT @indexed FROM lease_index
       WHERE address > $after AND address <= $to)"};

inline constexpr Statement kIndexBound = {
    {"index_bound", kReads, "after:bytea skipped:bigint"},
    R"(SELECT address FROM lease_index WHERE address > $after
       ORDER BY address LIMIT 1 OFFSET $skipped)"};

/// Changes nothing if another frontend was first.
inline constexpr Statement kIndexTurn = {
    {"index_turn", kWrites, "version:bigint changed_at:bigint changed_address:bytea "
     "walked_address:bytea complete:smallint"},
    R"(UPDATE lease_index_state SET version = version + 1,
       turned_at = @now, changed_at = $changed_at, changed_address = $changed_address,
       walked_address = $walked_address, complete = $complete WHERE version = $version)"};

/// Makes the index read the changes again.
inline constexpr Statement kIndexRewind = {
    {"index_rewind", kWrites, "since"},
    R"(UPDATE lease_index_state SET version = version + 1, changed_at = $since
       WHERE version > 0 AND changed_at > $since)"};

inline constexpr Statement kIndexWrite = {
    {"index_write", kWrites, "address:bytea[] kind:smallint[] subnet:bigint[] pool:bigint[] "
     "state:smallint[] hwaddr_hash:integer[] client_id_hash:integer[] "
     "hostname_hash:integer[]", kIndexFragments},
    R"(INSERT INTO lease_index (@indexed)
       SELECT unnest($address), unnest($kind), unnest($subnet),
              unnest($pool), unnest($state), unnest($hwaddr_hash),
              unnest($client_id_hash), unnest($hostname_hash)
       @on_conflict(address) @replace(kind, subnet_id, pool_id, state, hwaddr_hash, client_id_hash,
       hostname_hash))",
    R"(INSERT INTO lease_index (@indexed) VALUES {($address..hostname_hash)}
       @on_conflict(address) @replace(kind, subnet_id, pool_id, state, hwaddr_hash, client_id_hash,
       hostname_hash))"};

inline constexpr Statement kIndexDelete = {
    {"index_delete", kWrites, "addresses:bytea[]"},
    R"(DELETE FROM lease_index WHERE address IN ($addresses*))"};

inline constexpr Statement kCountAdd = {
    {"count_add", kWrites, "kind:smallint[] subnet:bigint[] pool:bigint[] assigned:bigint[] "
     "declined:bigint[] given:bigint[] reclaimed:bigint[] reclaimed_declined:bigint[] "
     "version:bigint", kIndexFragments},
    R"(INSERT INTO lease_count AS c (@counted)
       SELECT v.*, $version
       FROM unnest($kind..reclaimed_declined) AS v
       ON CONFLICT (kind, subnet_id, pool_id) DO UPDATE SET
       assigned = c.assigned + EXCLUDED.assigned, declined = c.declined + EXCLUDED.declined,
       given = c.given + EXCLUDED.given, reclaimed = c.reclaimed + EXCLUDED.reclaimed,
       reclaimed_declined = c.reclaimed_declined + EXCLUDED.reclaimed_declined,
       version = EXCLUDED.version)",
    R"(INSERT INTO lease_count AS c (@counted) VALUES {($kind..version)}
       ON CONFLICT (kind, subnet_id, pool_id) DO UPDATE SET
       assigned = c.assigned + EXCLUDED.assigned, declined = c.declined + EXCLUDED.declined,
       given = c.given + EXCLUDED.given, reclaimed = c.reclaimed + EXCLUDED.reclaimed,
       reclaimed_declined = c.reclaimed_declined + EXCLUDED.reclaimed_declined,
       version = EXCLUDED.version)",
    R"(INSERT INTO lease_count (@counted) VALUES {($kind..version)}
       ON DUPLICATE KEY UPDATE assigned = assigned + VALUES(assigned),
       declined = declined + VALUES(declined), given = given + VALUES(given),
       reclaimed = reclaimed + VALUES(reclaimed),
       reclaimed_declined = reclaimed_declined + VALUES(reclaimed_declined),
       version = VALUES(version))"};

/// Rows: the pools whose numbers of assigned and declined leases differ from the index, and what
/// must be added to both.
inline constexpr Statement kCountErrors = {
    {"count_errors", kReads},
    R"(SELECT kind, subnet_id, pool_id, sum(assigned)::bigint, sum(declined)::bigint
       FROM (SELECT kind, subnet_id, pool_id, (state = @assigned)::integer AS assigned,
                    (state = @declined)::integer AS declined FROM lease_index
             UNION ALL SELECT kind, subnet_id, pool_id, -assigned, -declined FROM lease_count) c
       GROUP BY kind, subnet_id, pool_id HAVING sum(assigned) <> 0 OR sum(declined) <> 0)",
    R"(SELECT kind, subnet_id, pool_id, CAST(SUM(assigned) AS SIGNED), CAST(SUM(declined) AS SIGNED)
       FROM (SELECT kind, subnet_id, pool_id, SUM(state = @assigned) AS assigned,
       SUM(state = @declined) AS declined
             FROM lease_index GROUP BY kind, subnet_id, pool_id
             UNION ALL SELECT kind, subnet_id, pool_id, -assigned, -declined FROM lease_count) c
       GROUP BY kind, subnet_id, pool_id HAVING SUM(c.assigned) <> 0 OR SUM(c.declined) <> 0)"};

/// As kSearch, with the search_hash() of the key. The index may lack the changes from `since` on.
/// It looks for the hash in all three columns, and the lease rules out false hits. The joins begin
/// with the few addresses that are found.
inline constexpr Statement kFind = {
    {"find", kReads, "kind:smallint from:bytea after:bytea to:bytea subnet:bigint limit:bigint "
     "state:smallint by:smallint key:bytea name:text hash:integer since:bigint"},
    // An array: of a join the planner would begin with all leases.
    R"(SELECT @columns FROM (SELECT @now AS now) d, lease
       WHERE address = ANY(ARRAY(
         SELECT address FROM lease_index WHERE hwaddr_hash = $hash
         UNION SELECT address FROM lease_index WHERE client_id_hash = $hash
         UNION SELECT address FROM lease_index WHERE hostname_hash = $hash
         UNION SELECT address FROM lease WHERE changed_at >= $since AND @keyed))
       AND @kinds AND address >= $from AND address > $after
       AND address <= $to AND $subnet IN (-1, subnet_id) AND $state IN (-1, state)
       AND @keyed ORDER BY address LIMIT $limit)",
    R"(SELECT @columns FROM (SELECT @now AS now) d, (SELECT lease.* FROM
         (SELECT address AS found FROM lease_index WHERE hwaddr_hash = $hash
          UNION SELECT address FROM lease_index WHERE client_id_hash = $hash
          UNION SELECT address FROM lease_index WHERE hostname_hash = $hash
          UNION SELECT address FROM lease WHERE changed_at >= $since AND @keyed) h
        CROSS JOIN lease ON address = found
        WHERE @kinds AND address >= $from AND address > $after AND address <= $to
        AND $subnet IN (-1, subnet_id) AND $state IN (-1, state) AND @keyed
        ORDER BY address LIMIT $limit) page ORDER BY address)",
    R"(SELECT @columns FROM (SELECT @now AS now) d, (SELECT lease.* FROM
         (SELECT address AS found FROM lease_index WHERE hwaddr_hash = $hash
          UNION SELECT address FROM lease_index WHERE client_id_hash = $hash
          UNION SELECT address FROM lease_index WHERE hostname_hash = $hash
          UNION SELECT address FROM lease FORCE INDEX (lease_changed_at)
                WHERE changed_at >= $since AND @keyed) h
        STRAIGHT_JOIN lease FORCE INDEX (PRIMARY) ON address = found
        WHERE @kinds AND address >= $from AND address > $after AND address <= $to
        AND $subnet IN (-1, subnet_id) AND $state IN (-1, state) AND @keyed
        ORDER BY address LIMIT $limit) page ORDER BY address)"};

// clang-format on
}  // namespace leasehold::statements
