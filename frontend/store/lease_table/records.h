#pragma once
// Builds the arguments of kRecord and kRecordChange, which copy lease rows into the history table
// `lease_change` (lease-history).

#include <span>
#include <string>
#include <vector>

#include "store/lease_table/lease_row.h"

namespace leasehold {

/// The database and the view lease_history use these numbers, so only append new ones.
enum class HistoryEvent : std::uint8_t {
    AssignedOrRenewed = 0,  ///< never stored: kRecord decides which of the two applies
    Assigned = 1,
    Renewed = 2,
    Released = 3,
    Declined = 4,
    Moved = 5,    ///< ended because the client took another address
    Expired = 6,  ///< marked as reclaimed
    Removed = 7,  ///< a command deleted the lease, or housekeeping deleted the row
};

/// The rows to record. kRecord skips a row that does not have the given write_id.
class HistoryRecords {
  public:
    void add(const Ip& address, std::uint64_t write_id);
    bool empty() const { return rows_.empty(); }
    /// The arguments of kRecord. They point into this object and into `frontend`.
    std::vector<Argument> arguments(HistoryEvent event, const std::string& frontend) const;

  private:
    struct Entry {
        Ip address;
        std::uint64_t write_id;
        std::string text;
    };
    std::vector<Entry> rows_;
};

/// The arguments of kRecordChange. They point into `rows`, `frontend` and `texts`, which this
/// function fills with the addresses as text.
std::vector<Argument> record_change_arguments(std::span<const ChangeRow> rows,
                                              std::vector<std::string>& texts,
                                              const std::string& frontend);

}  // namespace leasehold
