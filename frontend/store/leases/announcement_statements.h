#pragma once
// The statements of Announcement. Its rows are in `configured_pool`, because frontends of all
// releases may write that table, its old rows go by themselves, and its views show only rows of
// frontends. A key begins with a zero byte, as no frontend's name does.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

inline constexpr Statement kAnnounce = {
    {"announce", kWrites, "kind subnet address length key"},
    kNone, kNone,
    R"(INSERT INTO configured_pool
       (kind, subnet_id, first_address, last_address, prefix_length, frontend, prefix,
        shared_network, pool_id, addresses, configured_at)
       VALUES {($kind, $subnet, $address, $address, $length, $key,'','',0,1, @now)}
       ON DUPLICATE KEY UPDATE @replace(prefix_length, configured_at))"};

/// Rows: address, prefix length, 1 if it is younger than `age` microseconds or else 0, and key.
inline constexpr Statement kAnnounced = {
    {"announced", kReads, "age"},
    kNone, kNone,
    R"(SELECT first_address, prefix_length,
       configured_at BETWEEN @now - $age AND @now + $age, frontend
       FROM configured_pool FORCE INDEX (PRIMARY) WHERE frontend < x'01')"};

inline constexpr Statement kWithdraw = {
    {"withdraw", kWrites, "key"},
    kNone, kNone,
    R"(DELETE FROM configured_pool WHERE frontend = $key)"};

// clang-format on
}  // namespace leasehold::statements
