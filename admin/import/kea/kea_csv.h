#pragma once
// Kea's memfile CSV, line by line, in both directions: kea-leases4.csv and kea-leases6.csv, and
// what kea-admin lease-dump writes. Read by the names in the header, so that any version of Kea's
// will do; written with the columns of Kea 2.2, which later ones read too. Read also as a
// spreadsheet saves it: with semicolons or tabs, values in quotes, and empty cells at the ends.
//
//   file   = header *(line)
//   line   = value *("," value)
//   value  = *(octet | "&#x" 2HEX)      ; only hostname and user_context are escaped
//   expire = seconds since 1970; valid_lifetime 4294967295 means for ever, whatever it says

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "admin/import/subnet_plan.h"
#include "base/result.h"
#include "domain/lease.h"
#include "store/kea_csv_line.h"

namespace leasehold {

struct KeaCsvLine {
    Lease lease;
    bool deleted = false;  ///< Kea's way to say so is a lifetime of 0
};

/// The values of a line.
class KeaCsvValues {
  public:
    KeaCsvValues(std::string_view line, char separator);
    KeaCsvValues(const KeaCsvValues&) = delete;
    KeaCsvValues& operator=(const KeaCsvValues&) = delete;
    std::span<const std::string_view> all() const { return values_; }
    /// The last value begins with a quote that does not end: it may go on in the next line.
    bool is_torn() const;

  private:
    std::string unquoted_;  ///< those that stood in quotes
    std::vector<std::string_view> values_;
};

/// Reads the lines of one file.
class KeaCsvReader {
  public:
    /// Error: a column that every version has is missing.
    static Result<KeaCsvReader> from_header(std::string_view line, SubnetPlan plan = {});

    KeaFamily family() const { return family_; }
    /// `owner` is made as a frontend would by the plan (owner_of). Error: what is wrong, and in
    /// which column.
    Result<KeaCsvLine> read(std::string_view line) const;
    /// The address alone; for those who look for the last line of each.
    Result<Ip> read_address(std::string_view line) const;
    /// Has the line only empty values?
    bool is_blank(std::string_view line) const;

  private:
    KeaFamily family_ = KeaFamily::V4;
    SubnetPlan plan_;
    std::map<std::string, std::size_t, std::less<>> columns_;
    char separator_ = ',';
    std::size_t columns_min_ = 0, columns_max_ = 0;  ///< in a line
};

}  // namespace leasehold
