#pragma once
// The rows that the database returns for claims and changes, and the leases made from them.

#include <vector>

#include "domain/exchange.h"
#include "store/session.h"

namespace leasehold {

/// The rows that a write returned, indexed by the address in their first column.
class WrittenRows {
  public:
    void add(Answer answer);
    const Row* find(const Ip& address) const;
    std::size_t size() const { return rows_.size(); }

  private:
    std::vector<Row> rows_;
};

/// The lease that a claim stored. `row` is the row that kClaim returned for it.
Lease claimed_lease(const Claim& claim, std::uint64_t write_id, const Row& row);
/// The lease that a claim stored if it inserted a new row at `now`.
Lease inserted_lease(const Claim& claim, std::uint64_t write_id, DatabaseTime now);

}  // namespace leasehold
