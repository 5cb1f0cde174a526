#pragma once
// The statements of the AuditStore. Times are microseconds since 1970 by the database's clock.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Fragment kAuditFragments[] = {
    {"unless_present", "ON CONFLICT DO NOTHING", kAsAbove, " "},
    // On MySQL, ON DUPLICATE KEY would need the right to update.
    {"insert", "INSERT", kAsAbove, "INSERT IGNORE"},
    {"of_entry", "(SELECT MAX(c.#) FROM audit_record c WHERE c.entry_id = e.entry_id)"}};

inline constexpr Statement kAuditAdd = {
    {"audit_add", kWrites, "at:bigint id:bigint part:bigint user:text method:text token:text "
     "address:text frontend:text action:text service:text arguments:text outcome:text message:text",
     kAuditFragments},
    R"(@insert INTO audit_record (recorded_at, entry_id, part, user_name, authenticated_by,
           token_name, address, frontend, action_name, service, arguments, outcome, message)
       VALUES (COALESCE(NULLIF($at, 0), @now), $id..message) @unless_present)"};

/// The four texts are patterns. Rows: the members of AuditEntry.
inline constexpr Statement kAuditEntries = {
    {"audit_entries", kReads, "user:text action:text outcome:text arguments:text since:bigint "
     "before:bigint before_id:bigint limit:bigint", kAuditFragments},
    R"(SELECT e.entry_id, e.user_name, e.authenticated_by, e.token_name, e.address, e.frontend,
              e.action_name, e.service, e.arguments, COALESCE(r.outcome, e.outcome), r.message,
              @of_entry(part), e.recorded_at, @of_entry(recorded_at)
       FROM audit_record e LEFT JOIN audit_record r ON r.entry_id = e.entry_id AND r.part = 1
       WHERE e.part = 0 AND e.recorded_at >= $since AND e.recorded_at <= $before
         AND (e.recorded_at < $before OR e.entry_id < $before_id)
         AND LOWER(e.user_name) LIKE LOWER($user) ESCAPE '!'
         AND e.action_name LIKE LOWER($action) ESCAPE '!'
         AND LOWER(e.arguments) LIKE LOWER($arguments) ESCAPE '!'
         AND COALESCE(r.outcome, e.outcome) LIKE $outcome
       ORDER BY e.recorded_at DESC, e.entry_id DESC LIMIT $limit)"};

inline constexpr Statement kAuditFloor = {
    {"audit_floor", kReads, "before:bigint records:bigint"},
    R"(SELECT recorded_at FROM audit_record WHERE recorded_at < $before
       ORDER BY recorded_at DESC LIMIT 1 OFFSET $records)"};

inline constexpr Statement kAuditExpired = {
    {"audit_expired", kReads, "limit:bigint"},
    R"(SELECT recorded_at FROM audit_expired ORDER BY recorded_at LIMIT $limit)"};

/// SQLite cannot delete through a view, and has no rights that would call for it.
inline constexpr Statement kAuditExpire = {
    {"audit_expire", kWrites, "until:bigint"},
    R"(DELETE FROM audit_expired WHERE recorded_at <= $until)",
    R"(DELETE FROM audit_record WHERE recorded_at <= $until)",
    R"(DELETE FROM audit_expired WHERE recorded_at <= $until)"};

/// The view audit_expired has the same default.
inline constexpr Statement kAuditRetention = {
    {"audit_retention", kReads},
    R"(SELECT COALESCE(MAX(retention_days), 90) FROM audit_setting)"};

inline constexpr Statement kAuditRetentionSet = {
    {"audit_retention_set", kWrites, "days:bigint"},
    R"(INSERT INTO audit_setting (id, retention_days) VALUES (1, $days)
       @on_conflict(id) retention_days = $days)"};

// clang-format on
}  // namespace leasehold::statements
