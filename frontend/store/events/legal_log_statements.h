#pragma once
// The statement for Kea's table `logs`, which legal_log may write to.

#include "store/sql/statement.h"

namespace leasehold::statements {
// clang-format off

/// Our sessions search only our own schema on PostgreSQL, and use UTC on MySQL.
inline constexpr Statement kLegalLogInsert = {
    {"legal_log_insert", kWrites, "at_us:bigint address:text text:text"},
    R"(INSERT INTO public.logs (timestamp, address, log)
       VALUES (to_timestamp($at_us / 1000000.0), $address, $text))",
    kNone,
    R"(INSERT INTO logs (`timestamp`, address, log)
       VALUES (FROM_UNIXTIME($at_us DIV 1000000), $address, $text))"};

// clang-format on
}  // namespace leasehold::statements
