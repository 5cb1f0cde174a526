#pragma once
// The statements about `dns_record` and `dns_request`. On SQLite, each list has one element. Except
// on MySQL, the indexes dns_record_by_name and dns_record_pending are partial, so their statements
// repeat the index's condition. MySQL prepares none of these statements, because batches of any
// size would crowd the others out of its cache.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kDnsFragments[] = {
    {"request",
     "family, address, record_key, name, dhcid, conflict_mode, forward_state, reverse_state"},
    {"record", "@request, hwaddr, ttl, since, planned_at, attempted_at, error, reverse_zone"},
    {"replaced", R"(name, dhcid, conflict_mode, forward_state, reverse_state, hwaddr, ttl, since,
                    planned_at, attempted_at, error, reverse_zone, pending_family)"}};

/// OFFSET keeps PostgreSQL from merging the subquery into a join, which might scan the table.
inline constexpr Statement kDnsAt = {
    {"dns_at", kReads, "family:smallint[] address:bytea[]", kDnsFragments},
    R"(SELECT r.* FROM unnest($family, $address) AS v(family, address)
       CROSS JOIN LATERAL (SELECT @record FROM dns_record
                           WHERE family = v.family AND address = v.address OFFSET 0) r)",
    R"(SELECT @record FROM dns_record WHERE family = $family AND address = $address)",
    R"(SELECT @record FROM dns_record FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR family = $family AND address = $address})"};

/// For each name, any of its records up to the limit. The order keeps PostgreSQL from a bitmap
/// scan, which would visit all namesakes before the limit applies. MariaDB has no LATERAL, hence
/// the UNION.
inline constexpr Statement kDnsNamed = {
    {"dns_named", kReads, "name:bytea[] limit:bigint", kDnsFragments},
    R"(SELECT r.* FROM unnest($name) AS v(name)
       CROSS JOIN LATERAL (SELECT @record FROM dns_record WHERE name = v.name AND name <> ''
                           ORDER BY family, forward_state, since LIMIT $limit) r)",
    R"(SELECT @record FROM dns_record INDEXED BY dns_record_by_name
       WHERE name = $name AND name <> x'' LIMIT $limit)",
    R"((SELECT @record FROM dns_record WHERE FALSE)
       {+ UNION ALL (SELECT @record FROM dns_record FORCE INDEX (dns_record_by_name)
                     WHERE name = $name LIMIT $limit)})"};

/// For each element of the lists, the records with the latest `since`.
inline constexpr Statement kDnsNewest = {
    {"dns_newest", kReads, "name:bytea[] family:smallint[] state:smallint[] "
     "limit:bigint", kDnsFragments},
    R"(SELECT r.* FROM unnest($name, $family, $state) AS v(name, family, state)
       CROSS JOIN LATERAL (SELECT @record FROM dns_record
                           WHERE name = v.name AND name <> '' AND family = v.family
                           AND forward_state = v.state ORDER BY since DESC LIMIT $limit) r)",
    R"(SELECT @record FROM dns_record INDEXED BY dns_record_by_name
       WHERE name = $name AND name <> x'' AND family = $family AND forward_state = $state
       ORDER BY since DESC LIMIT $limit)",
    R"((SELECT @record FROM dns_record WHERE FALSE)
       {+ UNION ALL (SELECT @record FROM dns_record FORCE INDEX (dns_record_by_name)
                     WHERE name = $name AND family = $family AND forward_state = $state
                     ORDER BY since DESC LIMIT $limit)})"};

/// MariaDB uses no index to compare rows.
inline constexpr Statement kDnsList = {
    {"dns_list", kReads, "family:smallint address:bytea key:bigint limit:bigint", kDnsFragments},
    R"(SELECT @record FROM dns_record
       WHERE family = $family AND (address, record_key) > ($address, $key)
       ORDER BY address, record_key LIMIT $limit)",
    kAsAbove,
    R"(SELECT @record FROM dns_record FORCE INDEX (PRIMARY)
       WHERE family = $family AND address >= $address AND (address > $address OR record_key > $key)
       ORDER BY address, record_key LIMIT $limit)"};

inline constexpr Statement kDnsPending = {
    {"dns_pending", kReads, "family:smallint address:bytea key:bigint limit:bigint", kDnsFragments},
    R"(SELECT @record FROM dns_record WHERE pending_family = $family AND pending_family <> 0
       AND (address, record_key) > ($address, $key)
       ORDER BY address, record_key LIMIT $limit)",
    R"(SELECT @record FROM dns_record INDEXED BY dns_record_pending
       WHERE pending_family = $family AND pending_family <> 0
       AND (address, record_key) > ($address, $key) ORDER BY address, record_key LIMIT $limit)",
    R"(SELECT @record FROM dns_record FORCE INDEX (dns_record_pending)
       WHERE pending_family = $family AND address >= $address
       AND (address > $address OR record_key > $key) ORDER BY address, record_key LIMIT $limit)"};

inline constexpr Statement kDnsBacklog = {
    {"dns_backlog", kReads, "family:smallint duty:text"},
    R"(SELECT @now, count(*), min(planned_at), max(error),
              (SELECT frontend FROM duty WHERE name = $duty AND ends_at > @now)
       FROM dns_record WHERE pending_family = $family AND pending_family <> 0)",
    R"(SELECT @now, count(*), min(planned_at), max(error),
              (SELECT frontend FROM duty WHERE name = $duty AND ends_at > @now)
       FROM dns_record INDEXED BY dns_record_pending
       WHERE pending_family = $family AND pending_family <> 0)",
    R"(SELECT @now, COUNT(*), MIN(planned_at), MAX(error),
              (SELECT frontend FROM duty WHERE duty.name = $duty AND ends_at > @now)
       FROM dns_record FORCE INDEX (dns_record_pending) WHERE pending_family = $family)"};

inline constexpr Statement kDnsPut = {
    {"dns_put", kWrites, "family:smallint[] address:bytea[] key:bigint[] name:bytea[] "
     "dhcid:bytea[] mode:smallint[] forward:smallint[] reverse:smallint[] hwaddr:bytea[] "
     "ttl:bigint[] since:bigint[] planned_at:bigint[] attempted_at:bigint[] error:text[] "
     "reverse_zone:bytea[] pending_family:smallint[]", kDnsFragments},
    R"(INSERT INTO dns_record (@record, pending_family)
       SELECT * FROM unnest($family..pending_family)
       ON CONFLICT (family, address, record_key) DO UPDATE SET @replace(@replaced))",
    R"(INSERT INTO dns_record (@record, pending_family) VALUES ($family..pending_family)
       ON CONFLICT (family, address, record_key) DO UPDATE SET @replace(@replaced))",
    R"(INSERT INTO dns_record (@record, pending_family) VALUES {($family..pending_family)}
       ON DUPLICATE KEY UPDATE @replace(@replaced))"};

/// Only the form of DELETE for several tables takes FORCE INDEX.
inline constexpr Statement kDnsErase = {
    {"dns_erase", kWrites, "family:smallint[] address:bytea[] key:bigint[]"},
    R"(DELETE FROM dns_record r
       USING unnest($family, $address, $key) AS v(family, address, record_key)
       WHERE r.family = v.family AND r.address = v.address AND r.record_key = v.record_key)",
    R"(DELETE FROM dns_record WHERE family = $family AND address = $address AND record_key = $key)",
    R"(DELETE r FROM dns_record r FORCE INDEX (PRIMARY)
       WHERE FALSE {+ OR family = $family AND address = $address AND record_key = $key})"};

/// SQLite's clock counts only milliseconds, which would leave the order of requests open.
inline constexpr Statement kDnsRequestAdd = {
    {"dns_request_add", kWrites, "family:smallint[] address:bytea[] key:bigint[] name:bytea[] "
     "dhcid:bytea[] mode:smallint[] forward:smallint[] reverse:smallint[] "
     "id:bigint[]", kDnsFragments},
    R"(INSERT INTO dns_request (@request, request_id, requested_at)
       SELECT v.*, @now
       FROM unnest($family..id) AS v
       ON CONFLICT (request_id) DO NOTHING)",
    R"(INSERT INTO dns_request (@request, request_id, requested_at) VALUES ($family..id,
               max(@now, 1 + coalesce((SELECT max(requested_at) FROM dns_request
                                       WHERE family = $family), 0)))
       ON CONFLICT (request_id) DO NOTHING)",
    R"(INSERT INTO dns_request (@request, request_id, requested_at) VALUES {($family..id, @now)}
       ON DUPLICATE KEY UPDATE request_id = dns_request.request_id)"};

inline constexpr Statement kDnsRequests = {
    {"dns_requests", kReads, "family:smallint limit:bigint", kDnsFragments},
    R"(SELECT @request, request_id FROM dns_request WHERE family = $family
       ORDER BY requested_at, request_id LIMIT $limit)",
    kAsAbove,
    R"(SELECT @request, request_id FROM dns_request FORCE INDEX (dns_request_by_age)
       WHERE family = $family ORDER BY requested_at, request_id LIMIT $limit)"};

inline constexpr Statement kDnsRequestDone = {
    {"dns_request_done", kWrites, "ids:bigint[]"},
    R"(DELETE FROM dns_request WHERE request_id IN ($ids*))",
    R"(DELETE FROM dns_request WHERE request_id = $ids)",
    R"(DELETE r FROM dns_request r FORCE INDEX (PRIMARY) WHERE request_id IN ($ids*))"};

// clang-format on
}  // namespace leasehold::statements
