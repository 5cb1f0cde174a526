#pragma once
// Reads the times that PowerShell writes, in the order and with the separators of its user's
// region: "9/29/2026 8:00:00 PM", "29.09.2026 20:00:00", "2026-09-29T20:00:00+02:00", and JSON's
// "/Date(1790704800000)/".

#include <optional>
#include <span>
#include <string_view>

#include "base/time.h"

namespace leasehold {

/// A time with both of its readings, which are equal if the year comes first. A reading that is no
/// date is missing.
struct WindowsTime {
    std::optional<DatabaseTime> month_first, day_first;
    bool is_local = true;  ///< it names no time zone, and was read as UTC
};

/// Nothing if the text is no date with a time of day.
std::optional<WindowsTime> read_windows_time(std::string_view text);

/// Whether the day comes first in the times of one file. An impossible date decides. Otherwise
/// the order counts that puts the times nearer to when the file was `written`.
bool day_comes_first(std::span<const WindowsTime> times, DatabaseTime written);

/// "+01:00", "-0500", "+2" or "Z". Nothing: another text.
std::optional<Duration> read_utc_offset(std::string_view text);

}  // namespace leasehold
