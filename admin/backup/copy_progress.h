#pragma once
// Shows how far a backup or a restore is with the rows of its source.

#include <algorithm>
#include <map>

#include "admin/backup/table_session.h"
#include "admin/command/progress_bar.h"

namespace leasehold {

/// The number of rows in each table, by its name.
using RowCounts = std::map<std::string, std::uint64_t>;

inline Result<RowCounts> count_tables(const TableSession& source, std::span<const Table> tables) {
    RowCounts counts;
    for (const Table& table : tables) {
        const auto rows = source.number(count_rows(table.name));
        if (!rows) return std::unexpected(rows.error());
        counts[table.name] = static_cast<std::uint64_t>(*rows);
    }
    return counts;
}

inline std::uint64_t total_of(const RowCounts& counts) {
    std::uint64_t total = 0;
    for (const auto& entry : counts) total += entry.second;
    return total;
}

class CopyProgress {
  public:
    /// `out` outlives the object.
    CopyProgress(std::ostream& out, const RowCounts& counts)
        : total_(total_of(counts)), bar_(out, output_is_terminal(), total_, "row") {}
    ~CopyProgress() { bar_.finish(); }
    CopyProgress(const CopyProgress&) = delete;
    CopyProgress& operator=(const CopyProgress&) = delete;

    void add(std::size_t rows) {
        for (const std::uint64_t end = done_ + rows; done_ < end; ++done_) bar_.at(done_, done_);
    }
    /// For a copy that tells no rows. `part` is from 0 to 1.
    void reach(double part) {
        const auto rows =
            static_cast<std::uint64_t>(std::min(part, 1.0) * static_cast<double>(total_));
        if (rows > done_) add(rows - done_);
    }

  private:
    const std::uint64_t total_;
    ProgressBar bar_;
    std::uint64_t done_ = 0;
};

}  // namespace leasehold
