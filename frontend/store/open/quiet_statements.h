#pragma once
// The statement behind Stores::is_quiet.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kQuietFragments[] = {
    // PostgreSQL starts at each subscriber's floor, as @page in event_statements.h does.
    {"events", R"(subscriber s CROSS JOIN LATERAL (SELECT event_id FROM lease_event
        WHERE (subscriber_key, event_id) > (s.subscriber_key, s.floor_id)
        AND subscriber_key <= s.subscriber_key ORDER BY subscriber_key, event_id LIMIT 1) e)",
     "lease_event"}};

/// Row: now, the time of the latest change of a lease, and 1 if an event or a DNS request waits.
inline constexpr Statement kQuiet = {
    {"quiet", kReads, "", kQuietFragments},
    R"(SELECT @now, (SELECT max(changed_at) FROM lease),
              coalesce((SELECT 1 FROM @events LIMIT 1), (SELECT 1 FROM dns_request LIMIT 1)))"};

// clang-format on
}  // namespace leasehold::statements
