#pragma once
// This frontend's counters as Kea's statistic- commands show them.

#include "control/controlled_frontend.h"
#include "control/envelope.h"

namespace leasehold {

/// "2026-01-01 00:00:00.000000", in UTC.
std::string kea_time(WallTime time);
/// {"pkt4-received": [[7, "2026-01-01 00:00:00.000000"], …]}, newest sample first. It has only the
/// counters with Kea's prefixes, because tools complain about unknown names.
Json counter_samples(StatisticsTopic& frontend);
/// Whether the counter belongs to an asked family, or to no family. The first 4 or 6 after any
/// subnet prefix decides: "pkt4-sent", "subnet[1].v6-allocation-fail".
bool is_counter_of(const Configs& asked, std::string_view counter);

}  // namespace leasehold
