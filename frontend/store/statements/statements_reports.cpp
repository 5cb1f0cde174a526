// tidy: table
#include "store/statements/statements_reports.h"

namespace leasehold::statements {

const Statement kNow = in_all_dialects("now", false, "SELECT @now AS now");

const Statement kSamplesAdd = {
    "samples_add", true,
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       SELECT * FROM unnest($1::smallint[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bigint[],
                            $6::bigint[])
       ON CONFLICT DO NOTHING)",
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       VALUES {($1,$2,$3,$4,$5,$6)} ON CONFLICT DO NOTHING)",
    R"(INSERT INTO pool_sample (kind, subnet_id, sampled_at, used, total, kept_until)
       VALUES {($1,$2,$3,$4,$5,$6)} ON DUPLICATE KEY UPDATE used = used)"};

constexpr std::string_view kSamplesOf =
    R"(SELECT subnet_id, sampled_at, used, total FROM pool_sample
       WHERE kind = $1 AND subnet_id IN ($2*) ORDER BY subnet_id, sampled_at)";

const Statement kSamples = {"samples", false,
                            R"(SELECT subnet_id, sampled_at, used, total FROM pool_sample
       WHERE kind = $1::smallint AND subnet_id = ANY($2::bigint[]) ORDER BY subnet_id, sampled_at)",
                            kSamplesOf, kSamplesOf};

const Statement kSamplesDue = in_all_dialects(
    "samples_due", false,
    "SELECT kept_until FROM pool_sample WHERE kept_until < @now ORDER BY kept_until LIMIT 1");

const Statement kSamplesForget =
    in_all_dialects("samples_forget", true, "DELETE FROM pool_sample WHERE kept_until = $1");

const Statement kLinesAdd = {
    "lines_add", true,
    R"(INSERT INTO cluster_log (topic, logged_at, line_id, severity, frontend, message_id, client,
                                hostname, message)
       SELECT * FROM unnest($1::smallint[], $2::bigint[], $3::bigint[], $4::smallint[], $5::text[],
                            $6::text[], $7::text[], $8::text[], $9::text[])
       ON CONFLICT DO NOTHING)",
    R"(INSERT INTO cluster_log (topic, logged_at, line_id, severity, frontend, message_id, client,
                                hostname, message)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9)} ON CONFLICT DO NOTHING)",
    R"(INSERT INTO cluster_log (topic, logged_at, line_id, severity, frontend, message_id, client,
                                hostname, message)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9)} ON DUPLICATE KEY UPDATE severity = severity)"};

constexpr std::string_view kLinesOf =
    R"(SELECT topic, logged_at, line_id, severity, frontend, message_id, client, hostname, message
       FROM cluster_log WHERE topic = $1 AND logged_at >= $2 AND ($3 = 1 OR client IN ($4*))
       AND hostname LIKE $5 ESCAPE '!' ORDER BY logged_at DESC, line_id DESC LIMIT $6)";

const Statement kLines = {
    "lines", false,
    R"(SELECT topic, logged_at, line_id, severity, frontend, message_id, client, hostname, message
       FROM cluster_log WHERE topic = $1::smallint AND logged_at >= $2::bigint
       AND ($3::smallint = 1 OR client = ANY($4::text[])) AND hostname LIKE $5::text ESCAPE '!'
       ORDER BY logged_at DESC, line_id DESC LIMIT $6::bigint)",
    kLinesOf, kLinesOf};

const Statement kLinesBeyond = in_all_dialects(
    "lines_beyond", false,
    "SELECT logged_at FROM cluster_log WHERE topic = $1 ORDER BY logged_at DESC LIMIT 1 OFFSET $2");

const Statement kLinesForget = {
    "lines_forget", true,
    R"(DELETE FROM cluster_log WHERE topic = $1::smallint
       AND logged_at <= greatest($2::bigint, @now - $3::bigint))",
    "DELETE FROM cluster_log WHERE topic = $1 AND logged_at <= max($2, @now - $3)",
    "DELETE FROM cluster_log WHERE topic = $1 AND logged_at <= GREATEST($2, @now - $3)"};

// Each branch has an index of its own.
const Statement kHistory = {
    "history", false,
    R"(SELECT (extract(epoch FROM changed_at) * 1000000)::bigint, event, kind, host(address),
              prefix_length, subnet_id, valid_lifetime, hwaddr, client_id, hostname, frontend
       FROM ((SELECT * FROM lease_change WHERE hwaddr = $1::text
              ORDER BY changed_at DESC LIMIT $4::bigint)
             UNION (SELECT * FROM lease_change WHERE client_id = $2::text
                    ORDER BY changed_at DESC LIMIT $4::bigint)
             UNION SELECT * FROM lease_change WHERE address = nullif($3::text, '')::inet) c
       ORDER BY changed_at DESC LIMIT $4::bigint)",
    R"(SELECT strftime('%s', substr(changed_at, 1, 19)) * 1000000 + substr(changed_at, 21) * 1000,
              event, kind, address, prefix_length, subnet_id, valid_lifetime, hwaddr, client_id,
              hostname, frontend
       FROM (SELECT * FROM (SELECT * FROM lease_change WHERE hwaddr = $1
                            ORDER BY changed_at DESC LIMIT $4)
             UNION SELECT * FROM (SELECT * FROM lease_change WHERE client_id = $2
                                  ORDER BY changed_at DESC LIMIT $4)
             UNION SELECT * FROM lease_change WHERE address = $3)
       ORDER BY changed_at DESC LIMIT $4)",
    R"(SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', changed_at), event, kind, address,
              prefix_length, subnet_id, valid_lifetime, hwaddr, client_id, hostname, frontend
       FROM ((SELECT * FROM lease_change WHERE hwaddr = $1 ORDER BY changed_at DESC LIMIT $4)
             UNION (SELECT * FROM lease_change WHERE client_id = $2
                    ORDER BY changed_at DESC LIMIT $4)
             UNION (SELECT * FROM lease_change WHERE address = $3)) c
       ORDER BY changed_at DESC LIMIT $4)"};

constexpr std::string_view kScanAll = R"(SELECT @columns FROM (SELECT @now AS now) d, lease
       WHERE owner IS NOT NULL AND (hostname <> '' AND hostname LIKE $1 ESCAPE '!'
         OR user_context <> '' AND (user_context LIKE $2 OR user_context LIKE $3
                                    OR user_context LIKE $4 OR user_context LIKE $5)
         OR length(remote_id) > 0 AND remote_id IN ($6, $7)) LIMIT $8)";

const Statement kScan = {"scan", false,
                         R"(SELECT @columns FROM (SELECT @now AS now) d, lease
       WHERE owner IS NOT NULL AND (hostname <> '' AND hostname LIKE $1::text ESCAPE '!'
         OR user_context <> '' AND (user_context LIKE $2::text OR user_context LIKE $3::text
                                    OR user_context LIKE $4::text OR user_context LIKE $5::text)
         OR length(remote_id) > 0 AND remote_id IN ($6::bytea, $7::bytea)) LIMIT $8::bigint)",
                         kScanAll, kScanAll};

}  // namespace leasehold::statements
