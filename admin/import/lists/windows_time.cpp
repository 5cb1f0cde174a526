#include "admin/import/lists/windows_time.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>

#include "base/text.h"

namespace leasehold {
namespace {

constexpr std::string_view kDecimalDigits = "0123456789";

/// Takes the next run of digits from the text. Nothing: there is none, or it is too long.
std::optional<std::int64_t> next_number(std::string_view& text, std::size_t digits_max) {
    text.remove_prefix(std::min(text.find_first_of(kDecimalDigits), text.size()));
    const std::string_view digits = text.substr(0, text.find_first_not_of(kDecimalDigits));
    if (digits.empty() || digits.size() > digits_max) return std::nullopt;
    std::int64_t number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    text.remove_prefix(digits.size());
    return number;
}

std::optional<DatabaseTime> civil_time(std::int64_t year, std::int64_t month, std::int64_t day,
                                       std::int64_t second_of_day) {
    if (year < 1601 || month > 12 || day > 31) return std::nullopt;
    const std::chrono::year_month_day date(std::chrono::year(static_cast<int>(year)),
                                           std::chrono::month(static_cast<unsigned>(month)),
                                           std::chrono::day(static_cast<unsigned>(day)));
    if (!date.ok()) return std::nullopt;
    const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
    return DatabaseTime{} + seconds(days * 86400 + second_of_day);
}

/// Converts the hour of a twelve-hour clock, if the text has the word for a half of the day.
std::int64_t hour_of_day(std::int64_t hour, std::string_view text) {
    const std::string lower = lower_case(text);
    const auto has = [&](std::string_view word) { return lower.find(word) != lower.npos; };
    constexpr std::array<std::string_view, 6> kAfternoon = {"pm",        "p.m",  "p. m",
                                                            "p.\u00a0m", "오후", "下午"};
    constexpr std::array<std::string_view, 6> kMorning = {"am",        "a.m",  "a. m",
                                                          "a.\u00a0m", "오전", "上午"};
    if (std::ranges::any_of(kAfternoon, has)) return hour % 12 + 12;
    return std::ranges::any_of(kMorning, has) ? hour % 12 : hour;
}

}  // namespace

std::optional<Duration> read_utc_offset(std::string_view text) {
    if (text == "Z") return Duration{};
    if (!text.starts_with('+') && !text.starts_with('-')) return std::nullopt;
    if (text.find_first_not_of("0123456789:", 1) != text.npos) return std::nullopt;
    const std::int64_t sign = text.starts_with('-') ? -1 : 1;
    const bool joined = text.size() == 5 && text.find(':') == text.npos;
    const auto first = next_number(text, joined ? 4 : 2);
    const auto second = text.empty() ? 0 : next_number(text, 2);
    if (!first || !second || !text.empty()) return std::nullopt;
    const std::int64_t hours = joined ? *first / 100 : *first;
    const std::int64_t minutes = joined ? *first % 100 : *second;
    if (hours > 14 || minutes > 59) return std::nullopt;
    return seconds(sign * (hours * 60 + minutes) * 60);
}

std::optional<WindowsTime> read_windows_time(std::string_view text) {
    std::string_view rest = text;
    if (text.starts_with("/Date(")) {
        const auto milliseconds = next_number(rest, 15);
        if (!milliseconds) return std::nullopt;
        const DatabaseTime time = DatabaseTime{} + seconds(*milliseconds / 1000);
        return WindowsTime{time, time, false};
    }
    // A table cuts off what does not fit into its column.
    if (text.ends_with("...") || text.ends_with("…")) return std::nullopt;
    std::array<std::int64_t, 5> part{};
    for (std::int64_t& number : part) {
        const auto next = next_number(rest, 4);
        if (!next) return std::nullopt;
        number = *next;
    }
    // A spreadsheet drops the seconds.
    const bool has_seconds = rest.starts_with(':') || rest.starts_with('.');
    const std::int64_t second = has_seconds ? next_number(rest, 2).value_or(60) : 59;
    if (part[3] > 23 || part[4] > 59 || second > 59) return std::nullopt;
    const auto offset =
        read_utc_offset(rest.substr(std::min(rest.find_first_of("Z+-"), rest.size())));
    const std::int64_t of_day = hour_of_day(part[3], text) * 3600 + part[4] * 60 + second -
                                offset.value_or(Duration{}).us / 1'000'000;
    WindowsTime time;
    time.is_local = !offset;
    if (part[0] > 31) {
        time.month_first = time.day_first = civil_time(part[0], part[1], part[2], of_day);
    } else {
        const std::int64_t year = part[2] < 100 ? 2000 + part[2] : part[2];
        time.month_first = civil_time(year, part[0], part[1], of_day);
        time.day_first = civil_time(year, part[1], part[0], of_day);
    }
    if (!time.month_first && !time.day_first) return std::nullopt;
    return time;
}

bool day_comes_first(std::span<const WindowsTime> times, DatabaseTime written) {
    std::int64_t only_day_first = 0;
    double nearer_day_first = 0;
    const auto distance = [&](DatabaseTime time) {
        return std::abs(static_cast<double>((time - written).us));
    };
    for (const WindowsTime& time : times) {
        if (time.month_first && time.day_first) {
            nearer_day_first += distance(*time.month_first) - distance(*time.day_first);
        } else {
            only_day_first += time.day_first ? 1 : -1;
        }
    }
    return only_day_first != 0 ? only_day_first > 0 : nearer_day_first > 0;
}

}  // namespace leasehold
