#pragma once
// This frontend's counters as Kea's statistic- commands show them.

#include "control/controlled_frontend.h"
#include "control/envelope.h"

namespace leasehold {

/// "2026-01-01 00:00:00.000000", in UTC.
std::string kea_time(WallTime time);
/// {"pkt4-received": [[7, "2026-01-01 00:00:00.000000"], …]}, newest first: those whose names Kea's
/// users know. Our own would make tools complain.
Json counter_samples(StatisticsTopic& frontend);
/// Is the counter of a family that was asked, or of none? The first digit of its own name tells:
/// "pkt4-sent", "subnet[1].v6-allocation-fail".
bool is_counter_of(const Configs& asked, std::string_view counter);

}  // namespace leasehold
