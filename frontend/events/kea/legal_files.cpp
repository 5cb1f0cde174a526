#include "events/kea/legal_files.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <ctime>

namespace leasehold {
namespace {

using std::chrono::year_month_day;

std::tm local_calendar(DatabaseTime at) {
    const std::time_t second = at.us / seconds(1).us;
    std::tm calendar{};
    localtime_r(&second, &calendar);
    return calendar;
}

LegalDate date_of_day(const year_month_day& day) {
    return {std::chrono::sys_days(day).time_since_epoch().count()};
}

year_month_day day_of_date(LegalDate date) {
    return std::chrono::sys_days(std::chrono::days(date.number));
}

std::string zero_padded(std::int64_t number, std::size_t width) {
    const std::string digits = std::to_string(number);
    return std::string(width - std::min(width, digits.size()), '0') + digits;
}

bool counts_seconds(const LegalLogSettings& settings) {
    return settings.unit == LegalLogSettings::TimeUnit::Second;
}

}  // namespace

LegalDate legal_date(DatabaseTime at, const LegalLogSettings& settings) {
    if (counts_seconds(settings)) return {at.us / seconds(1).us};
    const std::tm local = local_calendar(at);
    return date_of_day(std::chrono::year(local.tm_year + 1900) / (local.tm_mon + 1) /
                       local.tm_mday);
}

LegalDate end_of_legal_file(LegalDate start, const LegalLogSettings& settings) {
    using Unit = LegalLogSettings::TimeUnit;
    if (counts_seconds(settings) || settings.unit == Unit::Day)
        return {start.number + settings.count};
    // The calendar ends with the year 32767.
    constexpr std::int64_t kMonthsMax = 120'000;
    const std::int64_t months =
        std::int64_t{settings.count} * (settings.unit == Unit::Year ? 12 : 1);
    const year_month_day end =
        day_of_date(start) + std::chrono::months(std::min(months, kMonthsMax));
    return date_of_day(end.ok() ? end
                                : year_month_day(end.year() / end.month() / std::chrono::last));
}

std::string legal_file_name(LegalDate start, const LegalLogSettings& settings) {
    if (counts_seconds(settings)) {
        return settings.base_name + ".T" + zero_padded(start.number, 20) + ".txt";
    }
    const year_month_day day = day_of_date(start);
    return settings.base_name + "." + zero_padded(static_cast<int>(day.year()), 4) +
           zero_padded(static_cast<unsigned>(day.month()), 2) +
           zero_padded(static_cast<unsigned>(day.day()), 2) + ".txt";
}

std::optional<LegalDate> start_of_legal_file(std::string_view name,
                                             const LegalLogSettings& settings) {
    const bool by_seconds = counts_seconds(settings);
    const std::string_view digits =
        name.substr(std::min(name.size(), settings.base_name.size() + (by_seconds ? 2 : 1)));
    std::int64_t number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (number <= 0 || number > (by_seconds ? 99'999'999'999 : 99'991'231)) return std::nullopt;
    LegalDate start{number};
    if (!by_seconds) {
        const auto date = static_cast<int>(number);
        const year_month_day day =
            std::chrono::year(date / 10'000) / (date / 100 % 100) / (date % 100);
        if (!day.ok()) return std::nullopt;
        start = date_of_day(day);
    }
    return legal_file_name(start, settings) == name ? std::optional(start) : std::nullopt;
}

std::string legal_timestamp(DatabaseTime at, const std::string& format) {
    std::string expanded;
    for (std::size_t i = 0; i < format.size(); ++i) {
        const std::string piece = format.substr(i, format[i] == '%' ? 2 : 1);
        i += piece.size() - 1;
        expanded += piece == "%Q" ? zero_padded(at.us % seconds(1).us, 6).insert(3, ".") : piece;
    }
    const std::tm local = local_calendar(at);
    std::array<char, 128> text{};
    if (std::strftime(text.data(), text.size(), expanded.c_str(), &local) == 0) {
        std::strftime(text.data(), text.size(), LegalLogSettings::kStandardTimestamp, &local);
    }
    return text.data();
}

std::string legal_line_start(const LegalEntry& entry, std::size_t line,
                             const LegalLogSettings& settings) {
    const bool continues = settings.marks_continuation && line + 1 < entry.lines.size();
    return legal_timestamp(entry.at, settings.timestamp_format) + (continues ? "-" : " ");
}

}  // namespace leasehold
