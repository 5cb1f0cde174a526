#pragma once
// The statements of the ReportStore. Times are microseconds since 1970 by the database's clock.

#include "store/statements/statements.h"

namespace leasehold::statements {

/// One row with the database's time.
extern const Statement kNow;
/// Lists: $1 kind, $2 subnet, $3 sampled at, $4 used, $5 total, $6 kept until.
extern const Statement kSamplesAdd;
/// $1 kind; list: $2 subnets. Rows: subnet, sampled at, used, total.
extern const Statement kSamples;
/// At most one row: the lowest kept_until that has passed.
extern const Statement kSamplesDue;
/// $1 kept until.
extern const Statement kSamplesForget;
/// Lists: $1…$9 the columns of `cluster_log`.
extern const Statement kLinesAdd;
/// $1 topic, $2 since, $3 1 for any client, $4 a list of clients, $5 a pattern for the host name,
/// $6 limit. Rows: the columns of `cluster_log`.
extern const Statement kLines;
/// $1 topic, $2 a count. At most one row: the time of the newest line after so many.
extern const Statement kLinesBeyond;
/// $1 topic, $2 the newest time to delete, $3 the highest age to keep.
extern const Statement kLinesForget;
/// $1 hardware address, $2 client identifier and $3 address, as texts that may be empty; $4 limit.
/// Rows: the members of RecordedChange.
extern const Statement kHistory;
/// $1 a pattern for the host name, $2…$5 patterns for the user_context, $6 and $7 remote ids, $8
/// limit. Empty values match nothing. Rows as of kLookUp.
extern const Statement kScan;

}  // namespace leasehold::statements
