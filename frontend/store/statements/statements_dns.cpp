// tidy: table
#include "store/statements/statements_dns.h"

#include "base/check.h"

// Except on MySQL, the indexes dns_record_by_name and dns_record_pending are partial, so their
// statements repeat the index's condition. MySQL prepares none of these statements, because
// batches of any size would crowd the others out of its cache.
//
//   @dnsrequest   the columns that a request shares with a record
//   @dnsrecord    those, and the other columns of a DnsRecord
//   @dnsexcluded  the assignments that replace a record
//   @dnsvalues    the same for MySQL
namespace leasehold {

std::string dns_fragment(std::string_view name) {
    const std::string request =
        "family, address, record_key, name, dhcid, conflict_mode, forward_state, reverse_state";
    if (name == "dnsrequest") return request;
    if (name == "dnsrecord")
        return request + ", hwaddr, ttl, since, planned_at, attempted_at, error";
    const bool mysql = name == "dnsvalues";
    check(mysql || name == "dnsexcluded", "a statement has an unknown fragment");
    std::string text;
    for (const char* column :
         {"name", "dhcid", "conflict_mode", "forward_state", "reverse_state", "hwaddr", "ttl",
          "since", "planned_at", "attempted_at", "error", "pending_family"}) {
        text.append(text.empty() ? "" : ", ").append(column);
        text.append(mysql ? " = VALUES(" : " = EXCLUDED.").append(column).append(mysql ? ")" : "");
    }
    return text;
}

namespace statements {

const Statement kDutyRead = {"duty_read", false,
                             R"(SELECT d.now, instance, term, ends_at
       FROM (SELECT @now AS now) d LEFT JOIN duty ON name = $1::text)",
                             R"(SELECT d.now, instance, term, ends_at
       FROM (SELECT @now AS now) d LEFT JOIN duty ON name = $1)",
                             R"(SELECT d.now, instance, term, ends_at
       FROM (SELECT @now AS now) d LEFT JOIN duty ON name = $1)"};

const Statement kDutyCreate = {"duty_create", true,
                               R"(INSERT INTO duty (name, instance, frontend, ends_at, term, writes)
       VALUES ($1::text, $2::bigint, $3::text, @now + $4::bigint, 1, 0)
       ON CONFLICT (name) DO NOTHING)",
                               R"(INSERT INTO duty (name, instance, frontend, ends_at, term, writes)
       VALUES ($1, $2, $3, @now + $4, 1, 0) ON CONFLICT (name) DO NOTHING)",
                               R"(INSERT INTO duty (name, instance, frontend, ends_at, term, writes)
       VALUES ($1, $2, $3, @now + $4, 1, 0) ON DUPLICATE KEY UPDATE name = duty.name)"};

// `term` comes first, because MySQL assigns from left to right.
constexpr std::string_view kDutyTakeText =
    R"(UPDATE duty SET term = CASE WHEN instance = $2 THEN term ELSE term + 1 END,
       instance = $2, frontend = $3, ends_at = @now + $4
       WHERE name = $1 AND (instance = $2 OR ends_at <= @now))";
const Statement kDutyTake = {
    "duty_take", true,
    R"(UPDATE duty SET term = CASE WHEN instance = $2::bigint THEN term ELSE term + 1 END,
       instance = $2::bigint, frontend = $3::text, ends_at = @now + $4::bigint
       WHERE name = $1::text AND (instance = $2::bigint OR ends_at <= @now))",
    kDutyTakeText, kDutyTakeText};

const Statement kDutyRelease = {
    "duty_release", true,
    R"(UPDATE duty SET ends_at = 0 WHERE name = $1::text AND instance = $2::bigint)",
    R"(UPDATE duty SET ends_at = 0 WHERE name = $1 AND instance = $2)",
    R"(UPDATE duty SET ends_at = 0 WHERE name = $1 AND instance = $2)"};

// A lock would not do: Galera detects a conflict with another node only in rows that have changed.
const Statement kDutyFence = {
    "duty_fence", true,
    R"(UPDATE duty SET writes = writes + 1 WHERE name = $1::text AND instance = $2::bigint)",
    R"(UPDATE duty SET writes = writes + 1 WHERE name = $1 AND instance = $2)",
    R"(UPDATE duty SET writes = writes + 1 WHERE name = $1 AND instance = $2)"};

// OFFSET keeps PostgreSQL from merging the subquery into a join, which might scan the table.
const Statement kDnsAt = {
    "dns_at", false,
    R"(SELECT r.* FROM unnest($1::smallint[], $2::bytea[]) AS v(family, address)
       CROSS JOIN LATERAL (SELECT @dnsrecord FROM dns_record
                           WHERE family = v.family AND address = v.address OFFSET 0) r)",
    R"(SELECT @dnsrecord FROM dns_record WHERE family = $1 AND address = $2)",
    R"(SELECT @dnsrecord FROM dns_record FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR family = $1 AND address = $2})"};

// The order keeps PostgreSQL from a bitmap scan, which would visit all namesakes before the limit
// applies. MariaDB has no LATERAL, hence the UNION.
const Statement kDnsNamed = {"dns_named", false,
                             R"(SELECT r.* FROM unnest($1::bytea[]) AS v(name)
       CROSS JOIN LATERAL (SELECT @dnsrecord FROM dns_record WHERE name = v.name AND name <> ''
                           ORDER BY family, forward_state, since LIMIT $2::bigint) r)",
                             R"(SELECT @dnsrecord FROM dns_record INDEXED BY dns_record_by_name
       WHERE name = $1 AND name <> x'' LIMIT $2)",
                             R"((SELECT @dnsrecord FROM dns_record WHERE FALSE)
       {+ UNION ALL (SELECT @dnsrecord FROM dns_record FORCE INDEX (dns_record_by_name)
                     WHERE name = $1 LIMIT $2)})"};

const Statement kDnsNewest = {
    "dns_newest", false,
    R"(SELECT r.* FROM unnest($1::bytea[], $2::smallint[], $3::smallint[]) AS v(name, family, state)
       CROSS JOIN LATERAL (SELECT @dnsrecord FROM dns_record
                           WHERE name = v.name AND name <> '' AND family = v.family
                           AND forward_state = v.state ORDER BY since DESC LIMIT $4::bigint) r)",
    R"(SELECT @dnsrecord FROM dns_record INDEXED BY dns_record_by_name
       WHERE name = $1 AND name <> x'' AND family = $2 AND forward_state = $3
       ORDER BY since DESC LIMIT $4)",
    R"((SELECT @dnsrecord FROM dns_record WHERE FALSE)
       {+ UNION ALL (SELECT @dnsrecord FROM dns_record FORCE INDEX (dns_record_by_name)
                     WHERE name = $1 AND family = $2 AND forward_state = $3
                     ORDER BY since DESC LIMIT $4)})"};

// MariaDB uses no index to compare rows.
const Statement kDnsList = {
    "dns_list", false,
    R"(SELECT @dnsrecord FROM dns_record
       WHERE family = $1::smallint AND (address, record_key) > ($2::bytea, $3::bigint)
       ORDER BY address, record_key LIMIT $4::bigint)",
    R"(SELECT @dnsrecord FROM dns_record WHERE family = $1 AND (address, record_key) > ($2, $3)
       ORDER BY address, record_key LIMIT $4)",
    R"(SELECT @dnsrecord FROM dns_record FORCE INDEX (PRIMARY)
       WHERE family = $1 AND address >= $2 AND (address > $2 OR record_key > $3)
       ORDER BY address, record_key LIMIT $4)"};

const Statement kDnsPending = {
    "dns_pending", false,
    R"(SELECT @dnsrecord FROM dns_record WHERE pending_family = $1::smallint AND pending_family <> 0
       AND (address, record_key) > ($2::bytea, $3::bigint)
       ORDER BY address, record_key LIMIT $4::bigint)",
    R"(SELECT @dnsrecord FROM dns_record INDEXED BY dns_record_pending
       WHERE pending_family = $1 AND pending_family <> 0 AND (address, record_key) > ($2, $3)
       ORDER BY address, record_key LIMIT $4)",
    R"(SELECT @dnsrecord FROM dns_record FORCE INDEX (dns_record_pending)
       WHERE pending_family = $1 AND address >= $2 AND (address > $2 OR record_key > $3)
       ORDER BY address, record_key LIMIT $4)"};

const Statement kDnsBacklog = {"dns_backlog", false,
                               R"(SELECT @now, count(*), min(planned_at), max(error),
              (SELECT frontend FROM duty WHERE name = $2::text AND ends_at > @now)
       FROM dns_record WHERE pending_family = $1::smallint AND pending_family <> 0)",
                               R"(SELECT @now, count(*), min(planned_at), max(error),
              (SELECT frontend FROM duty WHERE name = $2 AND ends_at > @now)
       FROM dns_record INDEXED BY dns_record_pending
       WHERE pending_family = $1 AND pending_family <> 0)",
                               R"(SELECT @now, COUNT(*), MIN(planned_at), MAX(error),
              (SELECT frontend FROM duty WHERE duty.name = $2 AND ends_at > @now)
       FROM dns_record FORCE INDEX (dns_record_pending) WHERE pending_family = $1)"};

const Statement kDnsPut = {"dns_put", true,
                           R"(INSERT INTO dns_record (@dnsrecord, pending_family)
       SELECT * FROM unnest($1::smallint[], $2::bytea[], $3::bigint[], $4::bytea[], $5::bytea[],
                            $6::smallint[], $7::smallint[], $8::smallint[], $9::bytea[],
                            $10::bigint[], $11::bigint[], $12::bigint[], $13::bigint[], $14::text[],
                            $15::smallint[])
       ON CONFLICT (family, address, record_key) DO UPDATE SET @dnsexcluded)",
                           R"(INSERT INTO dns_record (@dnsrecord, pending_family)
       VALUES ($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12,$13,$14,$15)
       ON CONFLICT (family, address, record_key) DO UPDATE SET @dnsexcluded)",
                           R"(INSERT INTO dns_record (@dnsrecord, pending_family)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,$10,$11,$12,$13,$14,$15)}
       ON DUPLICATE KEY UPDATE @dnsvalues)"};

// Only the form of DELETE for several tables takes FORCE INDEX.
const Statement kDnsErase = {
    "dns_erase", true,
    R"(DELETE FROM dns_record r
       USING unnest($1::smallint[], $2::bytea[], $3::bigint[]) AS v(family, address, record_key)
       WHERE r.family = v.family AND r.address = v.address AND r.record_key = v.record_key)",
    R"(DELETE FROM dns_record WHERE family = $1 AND address = $2 AND record_key = $3)",
    R"(DELETE r FROM dns_record r FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR family = $1 AND address = $2 AND record_key = $3})"};

// SQLite's clock counts only milliseconds, which would leave the order of requests open.
const Statement kDnsRequestAdd = {"dns_request_add", true,
                                  R"(INSERT INTO dns_request (@dnsrequest, request_id, requested_at)
       SELECT v.*, @now
       FROM unnest($1::smallint[], $2::bytea[], $3::bigint[], $4::bytea[], $5::bytea[],
                   $6::smallint[], $7::smallint[], $8::smallint[], $9::bigint[]) AS v
       ON CONFLICT (request_id) DO NOTHING)",
                                  R"(INSERT INTO dns_request (@dnsrequest, request_id, requested_at)
       VALUES ($1,$2,$3,$4,$5,$6,$7,$8,$9,
               max(@now, 1 + coalesce((SELECT max(requested_at) FROM dns_request
                                       WHERE family = $1), 0)))
       ON CONFLICT (request_id) DO NOTHING)",
                                  R"(INSERT INTO dns_request (@dnsrequest, request_id, requested_at)
       VALUES {($1,$2,$3,$4,$5,$6,$7,$8,$9,@now)}
       ON DUPLICATE KEY UPDATE request_id = dns_request.request_id)"};

const Statement kDnsRequests = {
    "dns_requests", false,
    R"(SELECT @dnsrequest, request_id FROM dns_request WHERE family = $1::smallint
       ORDER BY requested_at, request_id LIMIT $2::bigint)",
    R"(SELECT @dnsrequest, request_id FROM dns_request WHERE family = $1
       ORDER BY requested_at, request_id LIMIT $2)",
    R"(SELECT @dnsrequest, request_id FROM dns_request FORCE INDEX (dns_request_by_age)
       WHERE family = $1 ORDER BY requested_at, request_id LIMIT $2)"};

const Statement kDnsRequestDone = {
    "dns_request_done", true, R"(DELETE FROM dns_request WHERE request_id = ANY($1::bigint[]))",
    R"(DELETE FROM dns_request WHERE request_id = $1)",
    R"(DELETE r FROM dns_request r FORCE INDEX (PRIMARY) WHERE request_id IN ($1*))"};

}  // namespace statements
}  // namespace leasehold
