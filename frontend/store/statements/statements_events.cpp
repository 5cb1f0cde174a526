// tidy: table
#include "store/statements/statements_events.h"

namespace leasehold {

// PostgreSQL: comparing rows keeps the planner from walking the primary key past the events of
// other subscribers. Starting at floor_id skips the deleted rows that no vacuum has removed yet.
std::string event_page_fragment(Dialect dialect) {
    if (dialect == Dialect::Postgres) {
        return R"(FROM lease_event WHERE (subscriber_key, event_id) > ($1::bigint,
         greatest($2::bigint, (SELECT f.floor_id FROM subscriber f WHERE f.subscriber_key = $1::bigint)))
       AND subscriber_key <= $1::bigint ORDER BY subscriber_key, event_id LIMIT $3::bigint)";
    }
    const std::string index = dialect == Dialect::MySql ? "FORCE INDEX (lease_event_by_subscriber)"
                                                        : "INDEXED BY lease_event_by_subscriber";
    return "FROM lease_event " + index +
           " WHERE subscriber_key = $1 AND event_id > $2 ORDER BY event_id LIMIT $3";
}

namespace statements {

const Statement kSubscribers = in_all_dialects(
    "subscribers", false,
    R"(SELECT @now, family, name, kinds, wants_reply, kept_for, named_at, dropped FROM subscriber)");

constexpr std::string_view kSubscriberUpsert =
    R"(INSERT INTO subscriber (subscriber_key, family, name, kinds, wants_reply, kept_for, named_at,
                               dropped, floor_id, next_floor_id, next_floor_txid)
       VALUES ($1, $2, $3, $4, $5, $6, @now, 0, 0, 0, 0)
       ON CONFLICT (subscriber_key) DO UPDATE SET kinds = EXCLUDED.kinds,
       wants_reply = EXCLUDED.wants_reply, kept_for = EXCLUDED.kept_for,
       named_at = EXCLUDED.named_at)";
const Statement kSubscribe = {
    "subscribe", true, kSubscriberUpsert, kSubscriberUpsert,
    R"(INSERT INTO subscriber (subscriber_key, family, name, kinds, wants_reply, kept_for, named_at,
                               dropped, floor_id, next_floor_id, next_floor_txid)
       VALUES ($1, $2, $3, $4, $5, $6, @now, 0, 0, 0, 0)
       ON DUPLICATE KEY UPDATE kinds = VALUES(kinds), wants_reply = VALUES(wants_reply),
       kept_for = VALUES(kept_for), named_at = VALUES(named_at))"};

const Statement kUnsubscribe =
    in_all_dialects("unsubscribe", true, R"(DELETE FROM subscriber WHERE subscriber_key = $1)");

const Statement kSubscriberDropped =
    in_all_dialects("subscriber_dropped", true,
                    R"(UPDATE subscriber SET dropped = dropped + $2 WHERE subscriber_key = $1)");

// MySQL sessions prepare nothing inside a transaction, so any number of rows is as good as another.
const Statement kEventsInsert = {
    "events_insert", true,
    R"(INSERT INTO lease_event (subscriber_key, made_at, body)
       SELECT * FROM unnest($1::bigint[], $2::bigint[], $3::bytea[]))",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES ($1,$2,$3))",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES {($1,$2,$3)})"};

// kEventsFloor requires that a transaction has its own id before it draws an event's.
const Statement kEventAdd = {
    "event_add", true,
    R"(INSERT INTO lease_event (subscriber_key, made_at, body)
       SELECT $1::bigint, @now, $2::bytea WHERE txid_current() > 0)",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES ($1, @now, $2))",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES ($1, @now, $2))"};

const Statement kEventsRead =
    in_all_dialects("events_read", false, R"(SELECT event_id, made_at, body @eventpage)");

const Statement kEventsOldest =
    in_all_dialects("events_oldest", false,
                    R"(SELECT d.now, page.event_id, page.made_at FROM (SELECT @now AS now) d
       LEFT JOIN (SELECT event_id, made_at @eventpage) page ON TRUE ORDER BY page.event_id)");

const Statement kEventsCount = in_all_dialects(
    "events_count", false,
    R"(SELECT count(*), max(event_id) FROM (SELECT event_id @eventpage) page WHERE event_id <= $4)");

// All three must use the primary key. A scan on MySQL would wait for uncommitted events.
const Statement kEventsErase = {
    "events_erase", true,
    R"(DELETE FROM lease_event
       WHERE event_id = ANY($2::bigint[]) AND subscriber_key + 0 = $1::bigint)",
    R"(DELETE FROM lease_event WHERE event_id IN ($2*) AND +subscriber_key = $1)",
    R"(DELETE e FROM lease_event e FORCE INDEX (PRIMARY)
       WHERE e.event_id IN ($2*) AND e.subscriber_key = $1)"};

// No event at or below floor_id exists, or can still be committed. The floor rises in two steps.
// First the statement notes the highest visible event and a new transaction id: every transaction
// that has drawn a lower event id is older than that. Once all those have ended, a later run raises
// the floor to the noted event, or to just below the lowest one that still waits. A noted
// transaction id from the future was restored from another server's dump, and is replaced.
const Statement kEventsFloor = {"events_floor",
                                true,
                                R"(UPDATE subscriber s
       SET floor_id = CASE WHEN s.next_floor_txid < q.oldest_running
                      THEN greatest(s.floor_id, least(s.next_floor_id, q.lowest - 1))
                      ELSE s.floor_id END,
           next_floor_id = q.highest, next_floor_txid = txid_current()
       FROM (SELECT (SELECT event_id @eventpage) AS lowest,
                    (SELECT event_id FROM lease_event
                     WHERE subscriber_key >= $1::bigint AND subscriber_key <= $1::bigint
                     ORDER BY subscriber_key DESC, event_id DESC LIMIT 1) AS highest,
                    txid_snapshot_xmin(txid_current_snapshot()) AS oldest_running) q
       WHERE s.subscriber_key = $1::bigint AND q.lowest > s.floor_id + 2048
       AND (s.next_floor_txid < q.oldest_running OR s.next_floor_txid > txid_current()))",
                                {},
                                {}};

const Statement kLockLeases = {
    "lock_leases", false,
    R"(SELECT @now, @all FROM lease WHERE address = ANY($1::bytea[]) ORDER BY address FOR UPDATE)",
    R"(SELECT @now, @all FROM lease WHERE address IN ($1*))",
    R"(SELECT @now, @all FROM lease FORCE INDEX (PRIMARY) WHERE address IN ($1*)
       ORDER BY address FOR UPDATE)"};

const Statement kLockExpired = {
    "lock_expired", false,
    R"(SELECT @now, @all FROM lease WHERE address = ANY($1::bytea[])
       AND (state NOT IN (2, 3) AND expires_at <= @now - $2::bigint OR write_id = $3::bigint)
       ORDER BY address FOR UPDATE SKIP LOCKED)",
    R"(SELECT @now, @all FROM lease WHERE address IN ($1*)
       AND (state NOT IN (2, 3) AND expires_at <= @now - $2 OR write_id = $3))",
    R"(SELECT @now, @all FROM lease FORCE INDEX (PRIMARY) WHERE address IN ($1*)
       AND (state NOT IN (2, 3) AND expires_at <= @now - $2 OR write_id = $3)
       ORDER BY address FOR UPDATE SKIP LOCKED)"};

// A row that ON CONFLICT has updated keeps that statement's lock in xmax.
const Statement kClaimWatched = {"claim_watched",
                                 true,
                                 R"(INSERT INTO lease AS l (@names, expires_at, changed_at)
       SELECT v.*, CASE WHEN v.valid_lifetime = 4294967295 THEN 9223372036854775807
                   ELSE t.now + v.valid_lifetime * 1000000 END, t.now
       FROM @claims v, (SELECT @now AS now OFFSET 0) t
       WHERE coalesce((SELECT o.address FROM lease o WHERE o.owner = v.owner), v.address)
             = v.address
       ON CONFLICT (address) DO UPDATE SET @take
       WHERE @takeable
       RETURNING l.address, l.expires_at, l.changed_at, (l.xmax = 0)::integer)",
                                 {},
                                 {}};

const Statement kRestoreEnd =
    in_all_dialects("restore_end", true, R"(UPDATE lease SET expires_at = $2 WHERE address = $1)");

}  // namespace statements
}  // namespace leasehold
