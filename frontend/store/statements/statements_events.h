#pragma once
// The statements about `subscriber` and `lease_event` (event_store.h), and those that a transaction
// needs to derive events from its rows of `lease`.

#include "store/statements/statements.h"

namespace leasehold {

/// The fragment @eventpage: FROM to LIMIT of a query for the events of subscriber_key $1 with ids
/// above $2, ascending, at most $3.
std::string event_page_fragment(Dialect dialect);

namespace statements {

/// Rows: now, family, name, kinds, wants_reply, kept_for, named_at, dropped.
extern const Statement kSubscribers;
/// $1 subscriber_key, $2 family, $3 name, $4 kinds, $5 wants_reply, $6 kept_for.
extern const Statement kSubscribe;
/// $1 subscriber_key.
extern const Statement kUnsubscribe;
/// $1 subscriber_key, $2 the number to add to `dropped`.
extern const Statement kSubscriberDropped;

/// Lists, of one element on SQLite: $1 subscriber_key, $2 made_at, $3 body. The ids ascend in the
/// order of the lists.
extern const Statement kEventsInsert;
/// $1 subscriber_key, $2 body.
extern const Statement kEventAdd;
/// $1 to $3 as for @eventpage. Rows: event_id, made_at, body.
extern const Statement kEventsRead;
/// $1 to $3 as for @eventpage. Rows: now, event_id, made_at; only now if there is no event.
extern const Statement kEventsOldest;
/// $1 to $3 as for @eventpage. Row: the number of its events with ids up to $4, and their last id.
extern const Statement kEventsCount;
/// $1 subscriber_key, $2 a list of ids.
extern const Statement kEventsErase;
/// PostgreSQL only. $1 subscriber_key, $2 0, $3 1. Raises the subscriber's floor_id if that is
/// safe. It must be its transaction's first write.
extern const Statement kEventsFloor;

/// $1 addresses. Locks their rows of `lease`, in the order of the addresses. Rows: now, and the
/// lease columns.
extern const Statement kLockLeases;
/// $1 addresses, $2 the skew margin, $3 a write_id. As kLockLeases, for the rows that kReclaimMark
/// would mark and those that have this write_id. Skips rows that others have locked.
extern const Statement kLockExpired;
/// PostgreSQL only. As kClaim, with a fourth column: 1 if the row was inserted, otherwise 0.
extern const Statement kClaimWatched;
/// $1 address, $2 expires_at.
extern const Statement kRestoreEnd;

}  // namespace statements
}  // namespace leasehold
