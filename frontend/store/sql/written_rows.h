#pragma once
// The rows that the database returns for claims and changes, and the leases made from them.

#include <vector>

#include "domain/exchange.h"
#include "store/session.h"

namespace leasehold {

/// The rows that a write returned, by the address in their first column.
class Written {
  public:
    void add(Answer answer);
    const Row* find(const Ip& address) const;
    std::size_t size() const { return rows_.size(); }

  private:
    std::vector<Row> rows_;
};

/// The lease as it is in the database now. `row`: what kClaim returned for it.
Lease claimed_row(const Claim& claim, std::uint64_t write_id, const Row& row);
/// The same for a row that the claim inserted at `now`.
Lease new_row(const Claim& claim, std::uint64_t write_id, DatabaseTime now);

}  // namespace leasehold
