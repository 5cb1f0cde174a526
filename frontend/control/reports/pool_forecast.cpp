#include "control/reports/pool_forecast.h"

#include <algorithm>
#include <map>
#include <vector>

namespace leasehold {
namespace {

constexpr Duration kRecentHours = seconds(3L * 3600), kOneDay = seconds(86'400);
constexpr Duration kForecastMax = seconds(365L * 86'400);
constexpr std::size_t kPointsMin = 3;

/// The slope of the least-squares line, in leases per microsecond.
double slope_of(std::span<const PoolSample> points) {
    const auto count = static_cast<double>(points.size());
    double sum_x = 0, sum_y = 0, sum_xx = 0, sum_xy = 0;
    for (const PoolSample& point : points) {
        const auto x = static_cast<double>((point.at - points.front().at).us);
        const auto y = static_cast<double>(point.used - points.front().used);
        sum_x += x;
        sum_y += y;
        sum_xx += x * x;
        sum_xy += x * y;
    }
    return (count * sum_xy - sum_x * sum_y) / (count * sum_xx - sum_x * sum_x);
}

/// Continues the points' slope from the last of them.
std::optional<PoolForecast> extrapolate(std::span<const PoolSample> points, std::int64_t total,
                                        DatabaseTime now, PoolForecast::Basis basis) {
    if (points.size() < kPointsMin) return std::nullopt;
    const double slope = slope_of(points);
    if (!(slope > 0)) return std::nullopt;
    const double left = static_cast<double>(total - points.back().used) / slope -
                        static_cast<double>((now - points.back().at).us);
    if (left > static_cast<double>(kForecastMax.us)) return std::nullopt;
    return PoolForecast{{static_cast<std::int64_t>(std::max(left, 0.0))}, basis};
}

std::optional<PoolForecast> by_hours(std::span<const PoolSample> samples, std::int64_t total,
                                     DatabaseTime now) {
    const auto first = std::ranges::lower_bound(samples, now - kRecentHours, {}, &PoolSample::at);
    const bool is_record = std::all_of(samples.begin(), first, [&](const PoolSample& older) {
        return older.used < samples.back().used;
    });
    if (!is_record) return std::nullopt;
    return extrapolate({first, samples.end()}, total, now, PoolForecast::Basis::Hours);
}

std::optional<PoolForecast> by_days(std::span<const PoolSample> samples, std::int64_t total,
                                    DatabaseTime now) {
    // A day that the samples cover only in part may lack its peak.
    const std::int64_t whole_days =
        std::min<std::int64_t>((now - samples.front().at).us / kOneDay.us, 7);
    std::map<DatabaseTime, std::int64_t> peaks;  // by the end of their day
    for (const PoolSample& sample : samples) {
        const std::int64_t days_ago = std::max<std::int64_t>((now - sample.at).us, 0) / kOneDay.us;
        if (days_ago >= whole_days) continue;
        std::int64_t& peak = peaks[now - Duration{days_ago * kOneDay.us}];
        peak = std::max(peak, sample.used);
    }
    std::vector<PoolSample> points;
    points.reserve(peaks.size());
    for (const auto& [at, used] : peaks) points.push_back({.at = at, .used = used});
    return extrapolate(points, total, now, PoolForecast::Basis::Days);
}

}  // namespace

std::optional<PoolForecast> forecast(std::span<const PoolSample> samples, std::int64_t total,
                                     DatabaseTime now) {
    if (samples.empty() || total == 0 || now - samples.back().at > kRecentHours)
        return std::nullopt;
    const auto hours = by_hours(samples, total, now), days = by_days(samples, total, now);
    if (hours && days) return hours->full_in < days->full_in ? hours : days;
    return hours ? hours : days;
}

}  // namespace leasehold
