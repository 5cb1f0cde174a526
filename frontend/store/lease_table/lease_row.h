#pragma once
// A Lease as a row of the table, in the order of lease_columns.h, and back.

#include <span>

#include "domain/exchange.h"
#include "domain/lease_columns.h"
#include "store/cells.h"

namespace leasehold {

/// The lease columns of a row, which start at `first`. Error: a value that no Lease can hold:
/// somebody else wrote this row. Says in which row and column.
/// If `only` is a flag of columns, the row has only those.
Result<Lease> read_lease(Row row, std::size_t first, unsigned only = 0);

struct LeasesRead {
    DatabaseTime now;
    std::vector<Lease> rows;
};
/// The same for an answer like that of kLookUp.
Result<LeasesRead> read_leases(Answer answer, unsigned only = 0);

/// One write, with the id it is known by.
struct ClaimRow {
    const Lease* lease = nullptr;
    std::uint64_t write_id = 0;
};
struct ChangeRow {
    const Change* change = nullptr;
    std::uint64_t write_id = 0;
    const Writes* writes = nullptr;  ///< that the change is part of; nullptr: it stands alone
};

/// A lease that brings its end, over the row that was seen at its address (0: there was none).
struct LoadRow {
    const Lease* lease = nullptr;
    std::uint64_t write_id = 0;
    std::uint64_t write_id_seen = 0;
};

/// One list for each column that has no flag of `without`. They point into the leases.
std::vector<Argument> column_lists(std::span<const ClaimRow> rows,
                                   unsigned without = column::kTimed);
/// The parameters of kClaim, kChange and kLoad: a list per column. They look into the rows.
/// `offers`: as Claim's, of all rows.
std::vector<Argument> claim_arguments(std::span<const ClaimRow> rows, Duration skew_margin,
                                      bool offers = false);
/// Those of kClaimed.
std::vector<Argument> claimed_arguments(std::span<const ClaimRow> rows);
std::vector<Argument> change_arguments(std::span<const ChangeRow> rows);
std::vector<Argument> load_arguments(std::span<const LoadRow> rows);

}  // namespace leasehold
