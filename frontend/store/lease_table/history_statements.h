#pragma once
// The statements about `lease_change`. It stores addresses, identifiers and times as people write
// them.

#include "store/lease_store.h"
#include "store/lease_table/records.h"
#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kHistoryFragments[] = {
    number("assignment", HistoryEvent::Assigned), number("renewal", HistoryEvent::Renewed),
    number("decline", HistoryEvent::Declined), number("removal", HistoryEvent::Removed),
    number("most", kForgetMax),  // not a parameter, so that the planners see it
    {"recorded", R"(address, write_id, changed_at, event, kind, prefix_length, subnet_id, pool_id,
                    iaid, hwaddr, client_id, hostname, state, valid_lifetime, expires_at, relay_id,
                    remote_id, frontend)"},
    {"hwaddr", "@with_colons(l.hwaddr)"},
    {"client", "@with_colons(l.client_id)"},
    // 02:00:00:00:00:01, or NULL for no bytes.
    {"with_colons",
     // Looking ahead for the end would take five times as long.
     R"(rtrim(regexp_replace(encode(nullif(#, ''), 'hex'), '..', '\&:', 'g'), ':'))",
     R"((WITH RECURSIVE pair(at, digits) AS (
           SELECT 1, lower(hex(substr(#, 1, 1))) WHERE length(#) > 0 UNION ALL
           SELECT at + 1, digits || ':' || lower(hex(substr(#, at + 1, 1))) FROM pair
           WHERE at < length(#)) SELECT digits FROM pair ORDER BY at DESC LIMIT 1))",
     // MySQL's back reference and MariaDB's are each in a comment that the other skips.
     R"(TRIM(TRAILING ':' FROM REGEXP_REPLACE(LOWER(HEX(NULLIF(#, ''))), '(..)',
                                              /*!80000 '$1:' */ /*M!100000 '\\1:' */)))"},
    {"today", "(statement_timestamp() - @correction * interval '1 microsecond')",
     "strftime('%Y-%m-%d %H:%M:%f', 'now', (-@correction / 1000000.0) || ' seconds')",
     "TIMESTAMPADD(MICROSECOND, -@correction, UTC_TIMESTAMP(6))"},
    // The lease's changed_at in that type, rounded down.
    {"since",
     R"(timestamptz '1970-01-01 00:00:00+00' + (l.changed_at / 1000000) * interval '1 second'
        + (l.changed_at % 1000000) * interval '1 microsecond')",
     "datetime(l.changed_at / 1000000, 'unixepoch') || printf('.%03d', l.changed_at / 1000 % 1000)",
     R"(TIMESTAMPADD(MICROSECOND, l.changed_at MOD 1000000, TIMESTAMPADD(SECOND,
                     l.changed_at DIV 1000000, CAST('1970-01-01 00:00:00' AS DATETIME(6)))))"},
    // The argument is the address as the history has it.
    {"event_of",
     R"(CASE WHEN $event <> 0 THEN $event
             WHEN l.state = @declined THEN @decline
             WHEN l.valid_lifetime < @infinite AND
                  l.changed_at = l.expires_at - l.valid_lifetime * 1000000 THEN @assignment
             WHEN l.valid_lifetime < @infinite THEN @renewal
             WHEN EXISTS (SELECT 1 FROM lease_change c WHERE c.address = #
                          AND c.event IN (@assignment, @renewal) AND c.changed_at >= @since)
             THEN @renewal ELSE @assignment END)"},
    {"record",
     R"(INSERT INTO lease_change (@recorded)
        SELECT v.shown::inet, l.write_id, @today, @event_of(v.shown::inet), l.kind,
               l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
               l.state, l.valid_lifetime, l.expires_at, l.relay_id, l.remote_id, $frontend
        FROM unnest($address, $write_id, $shown) AS v(address, write_id, shown)
        JOIN lease l ON l.address = v.address AND l.write_id = v.write_id)", kNone, kNone}};

/// Records the rows that have these write_ids, unless they are recorded already. `shown` is the
/// address as text. With `event` 0 it tells assignments from renewals as is_first_write() does. A
/// lease without end is renewed if its assignment is recorded. Claim and record in one statement (a
/// CTE that writes) were no faster: the rows in four indexes cost, not the round trips.
inline constexpr Statement kRecord = {
    {"record", kWrites, "address:bytea[] write_id:bigint[] shown:text[] event:smallint "
     "frontend:text", kHistoryFragments},
    "@record ON CONFLICT DO NOTHING",
    // The columns of v are those above, in their order. WHERE TRUE: without it SQLite takes ON for
    // a part of the join.
    R"(INSERT INTO lease_change (@recorded)
       SELECT v.column3, l.write_id, @today, @event_of(v.column3),
              l.kind, l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
              l.state, l.valid_lifetime, l.expires_at, l.relay_id, l.remote_id, $frontend
       FROM (VALUES {($address, $write_id, $shown)}) v
       JOIN lease l ON l.address = v.column1 AND l.write_id = v.column2 WHERE TRUE
       ON CONFLICT DO NOTHING)",
    // Not INSERT IGNORE, which would make warnings of everything that is wrong with a row.
    R"(INSERT INTO lease_change (@recorded)
       SELECT v.shown, l.write_id, @today, @event_of(v.shown),
              l.kind, l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
              l.state, l.valid_lifetime, l.expires_at, l.relay_id, l.remote_id, $frontend
       FROM (SELECT NULL AS address, 0 AS write_id, '' AS shown FROM DUAL WHERE FALSE
             {+ UNION ALL SELECT $address, $write_id, $shown}) v
       STRAIGHT_JOIN lease l ON l.address = v.address AND l.write_id = v.write_id
       ON DUPLICATE KEY UPDATE lease_change.event = lease_change.event)"};

/// kRecord for a commit's first attempt: it fails if a row is recorded already, but takes a quarter
/// less time.
inline constexpr Statement kRecordNew = {
    {"record_new", kWrites, kRecord.parameters, kHistoryFragments}, "@record", kNone, kNone};

/// Records what kChange is about to do, and locks the rows. Freeing a held row (is_held_after_move)
/// gets no record unless a command does it: the move has one already.
inline constexpr Statement kRecordChange = {
    {"record_change", kWrites, "address:bytea[] seen:bigint[] state:smallint[] event:smallint[] "
     "hold:bigint[] write_id:bigint[] shown:text[] writer:text[]", kHistoryFragments},
    R"(INSERT INTO lease_change (@recorded)
       SELECT v.shown::inet, v.write_id, @today, v.event,
              l.kind, l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
              v.state, l.valid_lifetime, CASE WHEN v.hold = 0 THEN least(l.expires_at, t.now)
                   WHEN v.hold = @infinite THEN @never
                   ELSE t.now + v.hold * 1000000 END, l.relay_id, l.remote_id, v.writer
       FROM (SELECT @now AS now) t, unnest($address..writer)
              AS v(address, seen, state, event, hold, write_id, shown, writer)
       JOIN lease l ON l.address = v.address AND l.write_id = v.seen
       WHERE v.event IN (@decline, @removal) OR l.state <> @released OR l.owner IS NOT NULL
       ORDER BY l.address FOR UPDATE OF l)",
    R"(INSERT INTO lease_change (@recorded)
       SELECT v.column7, v.column6, @today, v.column4,
              l.kind, l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
              v.column3, l.valid_lifetime, CASE WHEN v.column5 = 0 THEN min(l.expires_at, t.now)
                   WHEN v.column5 = @infinite THEN @never
                   ELSE t.now + v.column5 * 1000000 END, l.relay_id, l.remote_id, v.column8
       FROM (VALUES {($address..writer)}) v, (SELECT @now AS now) t
       JOIN lease l ON l.address = v.column1 AND l.write_id = v.column2
       WHERE v.column4 IN (@decline, @removal) OR l.state <> @released OR l.owner IS NOT NULL)",
    R"(INSERT INTO lease_change (@recorded)
       SELECT v.shown, v.write_id, @today, v.event,
              l.kind, l.prefix_length, l.subnet_id, l.pool_id, l.iaid, @hwaddr, @client, l.hostname,
              v.state, l.valid_lifetime, CASE WHEN v.hold = 0 THEN least(l.expires_at, @now)
                   WHEN v.hold = @infinite THEN @never
                   ELSE @now + v.hold * 1000000 END, l.relay_id, l.remote_id, v.writer
       FROM (SELECT NULL AS address, 0 AS seen, 0 AS state, 0 AS event, 0 AS hold, 0 AS write_id,
                    '' AS shown, '' AS writer FROM DUAL WHERE FALSE
             {+ UNION ALL SELECT $address..writer}) v
       STRAIGHT_JOIN lease l ON l.address = v.address AND l.write_id = v.seen
       WHERE v.event IN (@decline, @removal) OR l.state <> @released
       OR l.owner IS NOT NULL FOR UPDATE)"};

/// Deletes up to kForgetMax records that are older. Frontends that do this at once take different
/// rows, or wait for each other.
inline constexpr Statement kForgetChanges = {
    {"forget_changes", kWrites, "seconds:bigint", kHistoryFragments},
    R"(DELETE FROM lease_change WHERE (address, write_id) IN
       (SELECT address, write_id FROM lease_change
        WHERE changed_at < statement_timestamp() - $seconds * interval '1 second'
        ORDER BY changed_at LIMIT @most FOR UPDATE SKIP LOCKED))",
    R"(DELETE FROM lease_change WHERE (address, write_id) IN
       (SELECT address, write_id FROM lease_change
        WHERE changed_at < strftime('%Y-%m-%d %H:%M:%f', 'now', '-' || $seconds || ' seconds')
        ORDER BY changed_at LIMIT @most))",
    R"(DELETE FROM lease_change WHERE changed_at < UTC_TIMESTAMP(6) - INTERVAL $seconds SECOND
       ORDER BY changed_at LIMIT @most)"};

// clang-format on
}  // namespace leasehold::statements
