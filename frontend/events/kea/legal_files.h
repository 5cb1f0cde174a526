#pragma once
// The names of the legal log's files, the time that each covers, and the form of their lines. Dates
// and timestamps are in the host's time zone. No I/O.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "events/kea/legal_entries.h"

namespace leasehold {

/// A point in time as precise as file names are: seconds since 1970 for the unit `second`, and days
/// since then for the others.
struct LegalDate {
    std::int64_t number = 0;
    auto operator<=>(const LegalDate&) const = default;
};

LegalDate legal_date(DatabaseTime at, const LegalLogSettings& settings);
/// The first date that is too late for a file that began at `start`.
LegalDate end_of_legal_file(LegalDate start, const LegalLogSettings& settings);
/// "kea-legal.20260131.txt", or "kea-legal.T00000000001769817600.txt".
std::string legal_file_name(LegalDate start, const LegalLogSettings& settings);
/// The reverse. Nothing: the name is not one of this log's.
std::optional<LegalDate> start_of_legal_file(std::string_view name,
                                             const LegalLogSettings& settings);

/// As strftime(), with Kea's %Q for milliseconds and microseconds. The standard format replaces one
/// whose result is empty or too long.
std::string legal_timestamp(DatabaseTime at, const std::string& format);
/// The timestamp for one of the entry's lines, and the blank or hyphen behind it.
std::string legal_line_start(const LegalEntry& entry, std::size_t line,
                             const LegalLogSettings& settings);

}  // namespace leasehold
