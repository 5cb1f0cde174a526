#pragma once
// The statements of the ReportStore. Times are microseconds since 1970 by the database's clock.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kReportFragments[] = {
    {"line", R"(topic, logged_at, line_id, severity, frontend, message_id, client, hostname,
        message)"}};

inline constexpr Statement kNow = {
    {"now", kReads},
    R"(SELECT @now AS now)"};

inline constexpr Statement kSamplesAdd = {
    {"samples_add", kWrites, "kind:smallint[] subnet:bigint[] sampled_at:bigint[] used:bigint[] "
     "total:bigint[] kept_until:bigint[]"},
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       SELECT * FROM unnest($kind..kept_until)
       ON CONFLICT DO NOTHING)",
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       VALUES {($kind..kept_until)} ON CONFLICT DO NOTHING)",
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       VALUES {($kind..kept_until)} ON DUPLICATE KEY UPDATE used = used)"};

inline constexpr Statement kSamples = {
    {"samples", kReads, "kind:smallint subnets:bigint[]"},
    R"(SELECT subnet_id, sampled_at, used, total FROM pool_sample
       WHERE kind = $kind AND subnet_id IN ($subnets*) ORDER BY subnet_id, sampled_at)"};

inline constexpr Statement kSamplesDue = {
    {"samples_due", kReads},
    R"(SELECT kept_until FROM pool_sample WHERE kept_until < @now ORDER BY kept_until LIMIT 1)"};

inline constexpr Statement kSamplesForget = {
    {"samples_forget", kWrites, "kept_until"},
    R"(DELETE FROM pool_sample WHERE kept_until = $kept_until)"};

inline constexpr Statement kLeasedSubnets = {
    {"leased_subnets", kReads, "first_kind last_kind"},
    R"(SELECT DISTINCT subnet_id FROM lease WHERE kind >= $first_kind AND kind <= $last_kind
       UNION SELECT DISTINCT subnet_id FROM pool_sample WHERE kind >= $first_kind
       AND kind <= $last_kind)"};

inline constexpr Statement kLinesAdd = {
    {"lines_add", kWrites, "topic:smallint[] logged_at:bigint[] line_id:bigint[] "
     "severity:smallint[] frontend:text[] message_id:text[] client:text[] hostname:text[] "
     "message:text[]", kReportFragments},
    R"(INSERT INTO cluster_log (@line)
       SELECT * FROM unnest($topic..message)
       ON CONFLICT DO NOTHING)",
    R"(INSERT INTO cluster_log (@line) VALUES {($topic..message)} ON CONFLICT DO NOTHING)",
    R"(INSERT INTO cluster_log (@line)
       VALUES {($topic..message)} ON DUPLICATE KEY UPDATE severity = severity)"};

inline constexpr Statement kLines = {
    {"lines", kReads, "topic:smallint since:bigint any_client:smallint clients:text[] name:text "
     "limit:bigint", kReportFragments},
    R"(SELECT @line
       FROM cluster_log WHERE topic = $topic AND logged_at >= $since
       AND ($any_client = 1 OR client IN ($clients*)) AND hostname LIKE $name ESCAPE '!'
       ORDER BY logged_at DESC, line_id DESC LIMIT $limit)"};

inline constexpr Statement kLinesBeyond = {
    {"lines_beyond", kReads, "topic count"},
    R"(SELECT logged_at FROM cluster_log WHERE topic = $topic ORDER BY logged_at DESC
       LIMIT 1 OFFSET $count)"};

inline constexpr Statement kLinesForget = {
    {"lines_forget", kWrites, "topic:smallint until:bigint age:bigint"},
    R"(DELETE FROM cluster_log WHERE topic = $topic
       AND logged_at <= greatest($until, @now - $age))",
    R"(DELETE FROM cluster_log WHERE topic = $topic AND logged_at <= max($until, @now - $age))",
    R"(DELETE FROM cluster_log WHERE topic = $topic
       AND logged_at <= GREATEST($until, @now - $age))"};

/// Rows: the members of RecordedChange. Each branch has an index of its own.
inline constexpr Statement kHistory = {
    {"history", kReads, "hwaddr:text client_id:text address:text limit:bigint"},
    R"(SELECT (extract(epoch FROM changed_at) * 1000000)::bigint, event, kind, host(address),
              prefix_length, subnet_id, valid_lifetime, hwaddr, client_id, hostname, frontend
       FROM ((SELECT * FROM lease_change WHERE hwaddr = $hwaddr
              ORDER BY changed_at DESC LIMIT $limit)
             UNION (SELECT * FROM lease_change WHERE client_id = $client_id
                    ORDER BY changed_at DESC LIMIT $limit)
             UNION SELECT * FROM lease_change WHERE address = nullif($address, '')::inet) c
       ORDER BY changed_at DESC LIMIT $limit)",
    R"(SELECT strftime('%s', substr(changed_at, 1, 19)) * 1000000 + substr(changed_at, 21) * 1000,
              event, kind, address, prefix_length, subnet_id, valid_lifetime, hwaddr, client_id,
              hostname, frontend
       FROM (SELECT * FROM (SELECT * FROM lease_change WHERE hwaddr = $hwaddr
                            ORDER BY changed_at DESC LIMIT $limit)
             UNION SELECT * FROM (SELECT * FROM lease_change WHERE client_id = $client_id
                                  ORDER BY changed_at DESC LIMIT $limit)
             UNION SELECT * FROM lease_change WHERE address = $address)
       ORDER BY changed_at DESC LIMIT $limit)",
    R"(SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', changed_at), event, kind, address,
              prefix_length, subnet_id, valid_lifetime, hwaddr, client_id, hostname, frontend
       FROM ((SELECT * FROM lease_change WHERE hwaddr = $hwaddr ORDER BY changed_at DESC
       LIMIT $limit)
             UNION (SELECT * FROM lease_change WHERE client_id = $client_id
                    ORDER BY changed_at DESC LIMIT $limit)
             UNION (SELECT * FROM lease_change WHERE address = $address)) c
       ORDER BY changed_at DESC LIMIT $limit)"};

/// The first five parameters are patterns. Empty values match nothing. Rows as in kLookUp.
inline constexpr Statement kScan = {
    {"scan", kReads, "name:text text1:text text2:text octets1:text octets2:text text:bytea "
     "octets:bytea limit:bigint"},
    R"(SELECT @columns FROM (SELECT @now AS now) d, lease
       WHERE owner IS NOT NULL AND (hostname <> '' AND hostname LIKE $name ESCAPE '!'
         OR user_context <> '' AND (user_context LIKE $text1 OR user_context LIKE $text2
                                    OR user_context LIKE $octets1 OR user_context LIKE $octets2)
         OR length(remote_id) > 0 AND remote_id IN ($text, $octets)) LIMIT $limit)"};

// clang-format on
}  // namespace leasehold::statements
