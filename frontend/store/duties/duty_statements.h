#pragma once
// The statements about `duty`. Lengths are microseconds.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

/// All columns but `now` are NULL if the duty is new.
inline constexpr Statement kDutyRead = {
    {"duty_read", kReads, "duty:text"},
    R"(SELECT d.now, instance, term, ends_at
       FROM (SELECT @now AS now) d LEFT JOIN duty ON name = $duty)"};

inline constexpr Statement kDutyHolders = {
    {"duty_holders", kReads},
    "SELECT d.now, name, frontend FROM (SELECT @now AS now) d LEFT JOIN duty ON ends_at > d.now"};

inline constexpr Statement kDutyCreate = {
    {"duty_create", kWrites, "duty:text instance:bigint frontend:text length:bigint"},
    R"(INSERT INTO duty (name, instance, frontend, ends_at, term, writes)
       VALUES ($duty, $instance, $frontend, @now + $length, 1, 0)
       ON CONFLICT (name) DO NOTHING)",
    kAsAbove,
    R"(INSERT INTO duty (name, instance, frontend, ends_at, term, writes)
       VALUES ($duty, $instance, $frontend, @now + $length, 1, 0)
       ON DUPLICATE KEY UPDATE name = duty.name)"};

/// `term` comes first, because MySQL assigns from left to right.
inline constexpr Statement kDutyTake = {
    {"duty_take", kWrites, "duty:text instance:bigint frontend:text length:bigint"},
    R"(UPDATE duty SET term = CASE WHEN instance = $instance THEN term ELSE term + 1 END,
       instance = $instance, frontend = $frontend, ends_at = @now + $length
       WHERE name = $duty AND (instance = $instance OR ends_at <= @now))"};

inline constexpr Statement kDutyRelease = {
    {"duty_release", kWrites, "duty:text instance:bigint"},
    R"(UPDATE duty SET ends_at = 0 WHERE name = $duty AND instance = $instance)"};

/// Changes the row, unless the duty has passed to another instance. A lock would not do: Galera
/// detects a conflict with another node only in rows that have changed.
inline constexpr Statement kDutyFence = {
    {"duty_fence", kWrites, "duty:text instance:bigint"},
    R"(UPDATE duty SET writes = writes + 1 WHERE name = $duty AND instance = $instance)"};

// clang-format on
}  // namespace leasehold::statements
