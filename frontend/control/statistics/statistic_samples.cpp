#include "control/statistics/statistic_samples.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>

#include "control/statistics/statistic_history.h"

namespace leasehold {
namespace {

constexpr std::string_view kNamesOfKea[] = {"pkt4-", "v4-", "pkt6-", "v6-"};

bool is_keas(std::string_view name) {
    return std::ranges::any_of(kNamesOfKea,
                               [&](std::string_view prefix) { return name.starts_with(prefix); });
}

}  // namespace

std::string kea_time(WallTime time) {
    const std::chrono::sys_time<std::chrono::microseconds> point{
        std::chrono::microseconds(time.us)};
    const auto day = std::chrono::floor<std::chrono::days>(point);
    const std::chrono::year_month_day date{day};
    const std::chrono::hh_mm_ss clock{point - day};
    std::array<char, 64> text{};
    std::snprintf(text.data(), text.size(), "%04d-%02u-%02u %02d:%02d:%02d.%06d",
                  static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                  static_cast<unsigned>(date.day()), static_cast<int>(clock.hours().count()),
                  static_cast<int>(clock.minutes().count()),
                  static_cast<int>(clock.seconds().count()),
                  static_cast<int>(clock.subseconds().count()));
    return text.data();
}

bool is_counter_of(const Configs& asked, std::string_view counter) {
    const std::size_t digit = counter.find_first_of("46", counter.find('.') + 1);
    return digit == std::string_view::npos ||
           asked.of(counter[digit] == '4' ? Family::V4 : Family::V6) != nullptr;
}

Json counter_samples(StatisticsTopic& frontend) {
    Json all = Json::object();
    frontend.with_history([&](const StatisticHistory& history) {
        for (const std::string& name : history.names()) {
            if (!is_keas(name)) continue;
            Json& samples = all[name] = Json::array();
            for (const StatisticSample& sample : *history.samples(name)) {
                samples.push_back(Json::array({sample.value, kea_time(sample.at)}));
            }
        }
    });
    return all;
}

}  // namespace leasehold
