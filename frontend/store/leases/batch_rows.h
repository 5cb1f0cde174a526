#pragma once
// Turns a batch into the rows of its statements, and the rows that they wrote into outcomes.

#include <span>
#include <vector>

#include "store/lease_table/commit_strategy.h"
#include "store/lease_table/lease_row.h"
#include "store/lease_table/written_rows.h"

namespace leasehold {

// Rows are sorted by address, so that all writers lock them in the same order.
std::vector<ChangeRow> change_rows(std::span<const Pending> batch);
std::vector<ClaimRow> claim_rows(std::span<const Pending> batch, WriteKind kind);

/// Sets every outcome from the rows that were written. An exchange that got only some of its writes
/// has a Conflict, and is removed from `batch`. Returns false if there was such an exchange.
bool set_outcomes(std::vector<Pending>& batch, const WrittenRows& changed,
                  const WrittenRows& claimed);

}  // namespace leasehold
