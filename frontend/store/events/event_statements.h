#pragma once
// The statements about `subscriber` and `lease_event`.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kEventFragments[] = {
    {"page",
     // Comparing rows keeps the planner from walking the primary key past the events of other
     // subscribers. Starting at floor_id skips the deleted rows that no vacuum has removed yet.
     R"(FROM lease_event WHERE (subscriber_key, event_id) > ($key,
          greatest($after, (SELECT f.floor_id FROM subscriber f WHERE f.subscriber_key = $key)))
        AND subscriber_key <= $key ORDER BY subscriber_key, event_id LIMIT $limit)",
     R"(FROM lease_event INDEXED BY lease_event_by_subscriber
        WHERE subscriber_key = $key AND event_id > $after ORDER BY event_id LIMIT $limit)",
     R"(FROM lease_event FORCE INDEX (lease_event_by_subscriber)
        WHERE subscriber_key = $key AND event_id > $after ORDER BY event_id LIMIT $limit)"}};

inline constexpr Statement kSubscribers = {
    {"subscribers", kReads},
    R"(SELECT @now, family, name, kinds, wants_reply, kept_for, named_at, dropped
       FROM subscriber)"};

inline constexpr Statement kSubscribe = {
    {"subscribe", kWrites, "key family name kinds wants_reply kept_for"},
    R"(INSERT INTO subscriber (subscriber_key, family, name, kinds, wants_reply, kept_for, named_at,
                               dropped, floor_id, next_floor_id, next_floor_txid)
       VALUES ($key..kept_for, @now, 0, 0, 0, 0)
       @on_conflict(subscriber_key) @replace(kinds, wants_reply, kept_for, named_at))"};

inline constexpr Statement kUnsubscribe = {
    {"unsubscribe", kWrites, "key"},
    R"(DELETE FROM subscriber WHERE subscriber_key = $key)"};

inline constexpr Statement kSubscriberDropped = {
    {"subscriber_dropped", kWrites, "key count"},
    R"(UPDATE subscriber SET dropped = dropped + $count WHERE subscriber_key = $key)"};

/// On SQLite the lists have one element. The ids ascend in the order of the lists. MySQL sessions
/// prepare nothing inside a transaction, so any number of rows is as good as another.
inline constexpr Statement kEventsInsert = {
    {"events_insert", kWrites, "key:bigint[] made_at:bigint[] body:bytea[]"},
    R"(INSERT INTO lease_event (subscriber_key, made_at, body)
       SELECT * FROM unnest($key, $made_at, $body))",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES ($key, $made_at, $body))",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES {($key, $made_at, $body)})"};

/// kEventsFloor requires that a transaction has its own id before it draws an event's.
inline constexpr Statement kEventAdd = {
    {"event_add", kWrites, "key:bigint body:bytea"},
    R"(INSERT INTO lease_event (subscriber_key, made_at, body)
       SELECT $key, @now, $body WHERE txid_current() > 0)",
    R"(INSERT INTO lease_event (subscriber_key, made_at, body) VALUES ($key, @now, $body))"};

inline constexpr Statement kEventsRead = {
    {"events_read", kReads, "key:bigint after:bigint limit:bigint", kEventFragments},
    R"(SELECT event_id, made_at, body @page)"};

inline constexpr Statement kEventsOldest = {
    {"events_oldest", kReads, "key:bigint after:bigint limit:bigint", kEventFragments},
    R"(SELECT d.now, page.event_id, page.made_at FROM (SELECT @now AS now) d
       LEFT JOIN (SELECT event_id, made_at @page) page ON TRUE ORDER BY page.event_id)"};

inline constexpr Statement kEventsCount = {
    {"events_count", kReads, "key:bigint after:bigint limit:bigint until", kEventFragments},
    R"(SELECT count(*), max(event_id) FROM (SELECT event_id @page) page WHERE event_id <= $until)"};

/// All three must use the primary key. A scan on MySQL would wait for uncommitted events.
inline constexpr Statement kEventsErase = {
    {"events_erase", kWrites, "key:bigint ids:bigint[]"},
    R"(DELETE FROM lease_event
       WHERE event_id IN ($ids*) AND subscriber_key + 0 = $key)",
    R"(DELETE FROM lease_event WHERE event_id IN ($ids*) AND +subscriber_key = $key)",
    R"(DELETE e FROM lease_event e FORCE INDEX (PRIMARY)
       WHERE e.event_id IN ($ids*) AND e.subscriber_key = $key)"};

/// `after` is 0, and `limit` is 1. It must be its transaction's first write. No event at or below
/// floor_id exists, or can still be committed. The floor rises in two steps. First the statement
/// notes the highest visible event and a new transaction id: every transaction that has drawn a
/// lower event id is older than that. Once all those have ended, a later run raises the floor to
/// the noted event, or to just below the lowest one that still waits. A noted transaction id from
/// the future was restored from another server's dump, and is replaced.
inline constexpr Statement kEventsFloor = {
    {"events_floor", kWrites, "key:bigint after:bigint limit:bigint", kEventFragments},
    R"(UPDATE subscriber s
       SET floor_id = CASE WHEN s.next_floor_txid < q.oldest_running
                      THEN greatest(s.floor_id, least(s.next_floor_id, q.lowest - 1))
                      ELSE s.floor_id END,
           next_floor_id = q.highest, next_floor_txid = txid_current()
       FROM (SELECT (SELECT event_id @page) AS lowest, (SELECT event_id FROM lease_event
                     WHERE subscriber_key >= $key AND subscriber_key <= $key
                     ORDER BY subscriber_key DESC, event_id DESC LIMIT 1) AS highest,
                    txid_snapshot_xmin(txid_current_snapshot()) AS oldest_running) q
       WHERE s.subscriber_key = $key AND q.lowest > s.floor_id + 2048
       AND (s.next_floor_txid < q.oldest_running OR s.next_floor_txid > txid_current()))",
    kNone, kNone};

// clang-format on
}  // namespace leasehold::statements
