#pragma once
// Measures how much of an SQL database a statement reads, for tests of promise P7.

#include <vector>

#include "tests/store/bed.h"

namespace leasehold::test {

/// Runs the statement and rolls it back. Returns rows on MariaDB, and pages on the others.
std::int64_t statement_cost(Bed& bed, BedKind kind, const Statement& statement,
                            const std::vector<Argument>& arguments);

}  // namespace leasehold::test
