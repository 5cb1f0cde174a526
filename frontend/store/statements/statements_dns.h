#pragma once
// The statements about `duty`, `dns_record` and `dns_request` (sql_dns_store.h). On SQLite, each
// list has exactly one element. A "record" is the columns of @dnsrecord, in their order.

#include "store/statements/statements.h"

namespace leasehold::statements {

/// $1 duty. Row: now, instance, term, ends_at; all but `now` are NULL if the duty is new.
extern const Statement kDutyRead;
/// $1 duty, $2 instance, $3 frontend, $4 length in microseconds. Does nothing if the duty exists.
extern const Statement kDutyCreate;
/// $1…$4 as in kDutyCreate. Does nothing while another instance holds the duty.
extern const Statement kDutyTake;
/// $1 duty, $2 instance.
extern const Statement kDutyRelease;
/// $1 duty, $2 instance. Changes the row, unless the duty has passed to another instance.
extern const Statement kDutyFence;

/// Lists: $1 family, $2 address. Rows: records.
extern const Statement kDnsAt;
/// $1 list of names, $2 limit. Rows: for each name, any of its records up to the limit.
extern const Statement kDnsNamed;
/// Lists: $1 name, $2 family, $3 forward state; then $4 limit. Rows: for each element, the records
/// with the latest `since`.
extern const Statement kDnsNewest;
/// $1 family; $2 address and $3 key after which to start; $4 limit. Rows: records, ascending.
extern const Statement kDnsList;
/// The same for pending records.
extern const Statement kDnsPending;
/// $1 family, $2 duty. Row: now, the number of pending records, their earliest planned_at, one of
/// their errors, and the frontend that holds the duty. The last three may be NULL.
extern const Statement kDnsBacklog;
/// Lists: $1…$14 records, $15 pending_family. Inserts or replaces them.
extern const Statement kDnsPut;
/// Lists: $1 family, $2 address, $3 key.
extern const Statement kDnsErase;

/// Lists: $1…$8 the first columns of records, $9 request id. Skips the ids that exist.
extern const Statement kDnsRequestAdd;
/// $1 family, $2 limit. Rows as in kDnsRequestAdd, the oldest first.
extern const Statement kDnsRequests;
/// $1 list of request ids.
extern const Statement kDnsRequestDone;

}  // namespace leasehold::statements
