#pragma once
// The statements that write leases. All lists are sorted by address, and have no address twice, or
// two batches would wait for each other. A row that has the new write_id already was written by a
// commit whose answer was lost. OFFSET 0 after @now makes PostgreSQL compute it once.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kClaimFragments[] = {
    {"insert_claims", R"(INSERT INTO lease AS l (@names, expires_at, changed_at) SELECT v.*,
        @end_after(v.valid_lifetime), t.now FROM @claims v, (SELECT @now AS now OFFSET 0) t WHERE
        coalesce((SELECT o.address FROM lease o WHERE o.owner = v.owner), v.address) =
        v.address)"}};

/// `offers` is Claim::offers of all rows, and `seen` has the write_ids of the rows whose
/// user_context may change, or whose lease may be shortened. Rows: address, expires_at and
/// changed_at of each row that was taken.
/// Without IGNORE, every lost race would be an error on MySQL. With it, long text is cut silently,
/// so screening.h checks the lengths before.
inline constexpr Statement kClaim = {
    {"claim", kWrites, "@claim margin:bigint offers:bigint seen:bigint[]", kClaimFragments},
    R"(@insert_claims
       ON CONFLICT (address) DO UPDATE SET @take WHERE @takeable
       RETURNING l.address, l.expires_at, l.changed_at)",
    // column1 is the address, column7 the owner, column11 the lifetime.
    R"(INSERT INTO lease AS l (@names, expires_at, changed_at)
       SELECT v.*, @end_after(v.column11), t.now
       FROM (VALUES {($address..write_id)}) v, (SELECT @now AS now) t
       WHERE coalesce((SELECT o.address FROM lease o WHERE o.owner = v.column7), v.column1)
             = v.column1
       ON CONFLICT (address) DO UPDATE SET @take WHERE @takeable
       RETURNING address, expires_at, changed_at)",
    // write_id first: MySQL evaluates assignments left to right, and those of @take follow it.
    R"(INSERT IGNORE INTO lease (@names, expires_at, changed_at) VALUES
       {($address..write_id,
         IF($valid_lifetime = @infinite, @never, @now + $valid_lifetime * 1000000), @now)}
       ON DUPLICATE KEY UPDATE
       write_id = IF(@takeable, VALUES(write_id), write_id), @take)",
    // A released row has its write_id from kChange: the claim that followed has failed, because its
    // owner has another row.
    R"(SELECT address, expires_at, changed_at FROM lease FORCE INDEX (PRIMARY)
       WHERE address IN ($address*) AND write_id IN ($write_id*) AND state <> @released)"};

/// As kClaim, with a fourth column: 1 if the row was inserted, otherwise 0. A row that ON CONFLICT
/// has updated keeps that statement's lock in xmax.
inline constexpr Statement kClaimWatched = {
    {"claim_watched", kWrites, "@claim margin:bigint offers:bigint seen:bigint[]", kClaimFragments},
    R"(@insert_claims
       ON CONFLICT (address) DO UPDATE SET @take WHERE @takeable
       RETURNING l.address, l.expires_at, l.changed_at, (l.xmax = 0)::integer)",
    kNone, kNone};

/// As kClaim, but takes nothing if a lease may overlap any claim. It searches as kAround does, but
/// a prefix at `starts` counts only up to the length `longest`. In the networks, every prefix
/// longer than 64 counts. count(*), not EXISTS: the planner would expect an early hit, and might
/// scan the whole table.
inline constexpr Statement kClaimApart = {
    {"claim_apart", kWrites, "@claim margin:bigint offers:bigint seen:bigint[] after:bytea[] "
     "before:bytea[] starts:bytea[] longest:smallint[] network_first:bytea[] "
     "network_last:bytea[] lately:bigint", kClaimFragments},
    R"(@insert_claims AND (SELECT count(*) = 0 FROM (
         SELECT f.address
         FROM unnest($after, $before) AS r(after, before)
         CROSS JOIN LATERAL (SELECT l.address FROM lease l
                             WHERE l.address > r.after AND l.address < r.before AND l.kind <> @ipv4
                             AND @in_way_lately ORDER BY l.address LIMIT 1) f
         UNION ALL SELECT l.address
         FROM unnest($starts, $longest) AS r(first, longest)
         JOIN lease l ON l.address = r.first
         WHERE l.kind = @prefix AND l.prefix_length <= r.longest AND @in_way_lately
         UNION ALL SELECT f.address
         FROM unnest($network_first, $network_last) AS r(first, last)
         CROSS JOIN LATERAL (SELECT l.address FROM lease l
                             WHERE l.kind = @prefix AND l.prefix_length > 64
                             AND l.address >= r.first AND l.address <= r.last
                             AND @in_way_lately LIMIT 1) f) AS found)
       ON CONFLICT (address) DO UPDATE SET @take WHERE @takeable
       RETURNING l.address, l.expires_at, l.changed_at)",
    kNone, kNone};

/// Saves the transaction that kClaim needs for its read-back. It takes all rows, or is Refused. If
/// it affects as many rows as it has, all of them were new.
inline constexpr Statement kClaimAll = {
    {"claim", kWrites, "@claim margin offers seen"},
    kNone, kNone,
    // A refused claim overflows the sum in any sql_mode, which rolls the whole statement back.
    // LAST_INSERT_ID keeps the time for kClaimedAt.
    R"(INSERT INTO lease (@names, expires_at, changed_at) VALUES
       {($address..write_id,
         IF($valid_lifetime = @infinite, @never, @now + $valid_lifetime * 1000000),
         LAST_INSERT_ID(@now))}
       ON DUPLICATE KEY UPDATE
       write_id = IF(@takeable, VALUES(write_id), @never + VALUES(changed_at)),
       changed_at = IF(owner <=> VALUES(owner) AND state = VALUES(state),
                       IF(@alike, changed_at, @amended(VALUES(changed_at))), VALUES(changed_at)),
       @replace(@taken))",
    kNone, kPrepared};

/// Row: the changed_at of the rows that the session's last kClaimAll has inserted.
inline constexpr Statement kClaimedAt = {
    {"claimed_at", kReads},
    kNone, kNone,
    R"(SELECT CAST(LAST_INSERT_ID() AS SIGNED) FROM DUAL)",
    kNone, kPrepared};

/// Rows as in kClaim, of those that nobody has written since.
inline constexpr Statement kClaimed = {
    {"claimed", kReads, "addresses write_ids"},
    kNone, kNone,
    R"(SELECT address, expires_at, changed_at FROM lease FORCE INDEX (PRIMARY)
       WHERE address IN ($addresses*) AND write_id IN ($write_ids*))",
    kNone, kPrepared};

inline constexpr Fragment kRenewFragments[] = {{"new", "v.#"}};
/// Rows as in kClaim. Renews unchanged IPv6 leases. Other IPv6 claims need a check for overlaps
/// (overlap.h), and so two more round trips for a transaction.
inline constexpr Statement kRenew = {
    {"renew", kWrites, "@claim", kRenewFragments},
    R"(UPDATE lease AS l SET @replace(@renewed),
         changed_at = CASE WHEN @alike THEN l.changed_at ELSE @amended(t.now) END,
         expires_at = @end_after(v.valid_lifetime)
         FROM @claims v, (SELECT @now AS now OFFSET 0) t
         WHERE l.address = v.address AND l.owner = v.owner AND l.state = v.state
         AND l.prefix_length = v.prefix_length AND l.expires_at > t.now
         AND l.user_context = v.user_context AND l.valid_lifetime <= v.valid_lifetime
         RETURNING l.address, l.expires_at, l.changed_at)",
    kNone, kNone};

/// Restarts the lifetime of the leases that have between `least_left` and `most_left` microseconds
/// to run. Rows: their lease columns. MySQL only counts them. A row that has the new write_id
/// already is written again, because the answer to the first attempt was lost and only a write
/// proves it durable.
inline constexpr Statement kExtend = {
    {"extend", kWrites, "address:bytea[] owner:bytea[] length:smallint[] lifetime:bigint[] "
     "least_left:bigint[] most_left:bigint[] write_id:bigint[]"},
    R"(UPDATE lease AS l SET expires_at = t.now + l.valid_lifetime * 1000000, write_id = v.write_id
       FROM (SELECT unnest($address) AS address, unnest($owner) AS owner,
                    unnest($length) AS prefix_length, unnest($lifetime) AS valid_lifetime,
                    unnest($least_left) AS least_left, unnest($most_left) AS most_left,
                    unnest($write_id) AS write_id) v, (SELECT @now AS now OFFSET 0) t
       WHERE l.address = v.address AND l.owner = v.owner AND l.state = @assigned
       AND l.prefix_length = v.prefix_length AND l.valid_lifetime = v.valid_lifetime
       AND l.expires_at >= t.now + v.least_left
       AND (l.expires_at <= t.now + v.most_left OR l.write_id = v.write_id) RETURNING @all_of_l)",
    // The columns of v are those above, in their order.
    R"(UPDATE lease AS l SET expires_at = t.now + l.valid_lifetime * 1000000, write_id = v.column7
       FROM (VALUES {($address..write_id)}) v, (SELECT @now AS now) t
       WHERE l.address = v.column1 AND l.owner = v.column2 AND l.state = @assigned
       AND l.prefix_length = v.column3 AND l.valid_lifetime = v.column4
       AND l.expires_at >= t.now + v.column5
       AND (l.expires_at <= t.now + v.column6 OR l.write_id = v.column7) RETURNING @all)",
    // CASE instead of a join, which would need a temporary table.
    R"(UPDATE lease FORCE INDEX (PRIMARY) SET expires_at = @now + valid_lifetime * 1000000,
       write_id = CASE address {+ WHEN $address THEN $write_id} END
       WHERE address IN ($address*) AND state = @assigned
       AND CASE address {+ WHEN $address THEN owner = $owner AND prefix_length = $length
                           AND valid_lifetime = $lifetime AND expires_at >= @now + $least_left
                           AND (expires_at <= @now + $most_left OR write_id = $write_id)} END)",
    kNone, kPrepared};

/// Rows as in kExtend.
inline constexpr Statement kExtended = {
    {"extended", kReads, "addresses write_ids"},
    kNone, kNone,
    R"(SELECT @all FROM lease FORCE INDEX (PRIMARY) WHERE address IN ($addresses*)
       AND write_id IN ($write_ids*))",
    kNone, kPrepared};

/// The parameters are the members of Change. Rows: the lease columns of those that were changed.
inline constexpr Statement kChange = {
    {"change", kWrites, "address:bytea[] seen:bigint[] state:smallint[] keep:smallint[] "
     "hold:bigint[] write_id:bigint[]"},
    R"(UPDATE lease AS l SET owner = CASE WHEN v.keep = 1 THEN l.owner END,
       hwaddr = CASE WHEN v.keep = 1 THEN l.hwaddr ELSE '' END,
       client_id = CASE WHEN v.keep = 1 THEN l.client_id ELSE '' END,
       hostname = CASE WHEN v.keep = 1 THEN l.hostname ELSE '' END, state = v.state,
       expires_at = CASE WHEN v.hold = 0 THEN least(l.expires_at, t.now)
                    WHEN v.hold = @infinite THEN @never
                    ELSE t.now + v.hold * 1000000 END,
       valid_lifetime = CASE WHEN v.hold = 0 THEN l.valid_lifetime ELSE v.hold END,
       changed_at = t.now, write_id = v.write_id
       FROM unnest($address..write_id) AS v(address, seen, state, keep, hold, write_id),
            (SELECT @now AS now) t
       WHERE l.address = v.address AND l.write_id IN (v.seen, v.write_id) RETURNING @all_of_l)",
    // The columns of v are those above, in their order.
    R"(UPDATE lease AS l SET owner = CASE WHEN v.column4 = 1 THEN l.owner END,
       hwaddr = CASE WHEN v.column4 = 1 THEN l.hwaddr ELSE x'' END,
       client_id = CASE WHEN v.column4 = 1 THEN l.client_id ELSE x'' END,
       hostname = CASE WHEN v.column4 = 1 THEN l.hostname ELSE '' END, state = v.column3,
       expires_at = CASE WHEN v.column5 = 0 THEN min(l.expires_at, t.now)
                    WHEN v.column5 = @infinite THEN @never
                    ELSE t.now + v.column5 * 1000000 END,
       valid_lifetime = CASE WHEN v.column5 = 0 THEN l.valid_lifetime ELSE v.column5 END,
       changed_at = t.now, write_id = v.column6
       FROM (VALUES {($address..write_id)}) v, (SELECT @now AS now) t
       WHERE l.address = v.column1 AND l.write_id IN (v.column2, v.column6) RETURNING @all)",
    // Not VALUES, which MySQL wants as VALUES ROW(…) and MariaDB does not. STRAIGHT_JOIN: rows are
    // found, and locked, one by one, even in a table that is so small that a scan seems cheaper.
    R"(UPDATE (SELECT NULL AS address, 0 AS seen, 0 AS state, 0 AS keep, 0 AS hold, 0 AS write_id
               FROM DUAL WHERE FALSE {+ UNION ALL SELECT $address..write_id}) v
       STRAIGHT_JOIN lease l ON l.address = v.address AND l.write_id IN (v.seen, v.write_id)
       SET l.owner = CASE WHEN v.keep = 1 THEN l.owner END,
       l.hwaddr = CASE WHEN v.keep = 1 THEN l.hwaddr ELSE '' END,
       l.client_id = CASE WHEN v.keep = 1 THEN l.client_id ELSE '' END,
       l.hostname = CASE WHEN v.keep = 1 THEN l.hostname ELSE '' END, l.state = v.state,
       l.expires_at = CASE WHEN v.hold = 0 THEN least(l.expires_at, @now)
                      WHEN v.hold = @infinite THEN @never
                      ELSE @now + v.hold * 1000000 END,
       l.valid_lifetime = CASE WHEN v.hold = 0 THEN l.valid_lifetime ELSE v.hold END,
       l.changed_at = @now, l.write_id = v.write_id)",
    R"(SELECT @all FROM lease FORCE INDEX (PRIMARY)
       WHERE (address, write_id) IN ({($address, $write_id)}))"};

/// Imports leases with their own end. It replaces only rows that still have a write_id of `seen`
/// (load_plan.h). changed_at is always set, which tells a load from a renewal. Rows: the addresses
/// that have the lease now.
inline constexpr Statement kLoad = {
    {"load", kWrites, "@claim expires_at:bigint[] seen:bigint[]"},
    R"(INSERT INTO lease AS l (@names, expires_at, changed_at)
       SELECT v.*, t.now FROM unnest($address..expires_at) AS v(@names, expires_at),
              (SELECT @now AS now) t
       WHERE coalesce((SELECT o.address FROM lease o WHERE o.owner = v.owner), v.address)
             = v.address
       ON CONFLICT (address) DO UPDATE SET @bring
       WHERE l.write_id = EXCLUDED.write_id OR l.write_id IN ($seen*)
       RETURNING l.address)",
    // column1 is the address, column7 the owner.
    R"(INSERT INTO lease AS l (@names, expires_at, changed_at)
       SELECT v.*, t.now
       FROM (VALUES {($address..expires_at)}) v, (SELECT @now AS now) t
       WHERE coalesce((SELECT o.address FROM lease o WHERE o.owner = v.column7), v.column1)
             = v.column1
       ON CONFLICT (address) DO UPDATE SET @bring
       WHERE l.write_id = EXCLUDED.write_id OR l.write_id IN ($seen*)
       RETURNING address)",
    // write_id first: MySQL evaluates assignments left to right, and those of @bring follow it.
    R"(INSERT IGNORE INTO lease (@names, expires_at, changed_at) VALUES
       {($address..expires_at, @now)}
       ON DUPLICATE KEY UPDATE
       write_id = IF(address = VALUES(address) AND write_id IN ($seen*), VALUES(write_id),
       write_id), @bring)",
    R"(SELECT address FROM lease FORCE INDEX (PRIMARY)
       WHERE (address, write_id) IN ({($address, $write_id)}))"};

// clang-format on
}  // namespace leasehold::statements
