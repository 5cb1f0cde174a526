#pragma once
// A lease as a line of Kea's lease file, for lease-dump and lease4-write. The grammar stands above
// the reader, in admin/import/kea/kea_csv.h.

#include <cstdint>
#include <string>
#include <string_view>

#include "domain/lease.h"

namespace leasehold {

/// Two hexadecimal digits follow it.
inline constexpr std::string_view kKeaCsvEscape = "&#x";
/// Kea's comma, and those that spreadsheets use.
inline constexpr std::string_view kKeaCsvSeparators = ",;\t";

/// 4: kea-leases4.csv, 6: kea-leases6.csv.
enum class KeaFamily : std::uint8_t { V4 = 4, V6 = 6 };

/// The first line of a file that is written.
std::string_view kea_csv_header(KeaFamily family);

/// A line without its end. Left out, since 2.2 has no columns for them: pool_id, relay_id,
/// remote_id, fractions of a second.
std::string kea_csv_line(const Lease& lease);

}  // namespace leasehold
