#pragma once
// Estimates from a subnet's samples when its pools will be full. A pure function.
//
// Most subnets fill every morning and empty every night, so the slope of the last hours says
// little. It counts only while the usage is higher than in all older samples. Otherwise the
// estimate follows the daily peaks, of which it needs three.

#include <cstdint>
#include <optional>
#include <span>

#include "store/reports/report_store.h"

namespace leasehold {

struct PoolForecast {
    enum class Basis : std::uint8_t { Hours, Days };
    Duration full_in;
    Basis basis = Basis::Hours;
    bool operator==(const PoolForecast&) const = default;
};

/// `samples` are ascending by time. Returns nullopt if the usage does not grow, if the samples are
/// too few or out of date, or if `total` would last for more than a year.
std::optional<PoolForecast> forecast(std::span<const PoolSample> samples, std::int64_t total,
                                     DatabaseTime now);

}  // namespace leasehold
