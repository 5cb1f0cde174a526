#pragma once
// The statement for Kea's table `logs`, which legal_log may write to. That table is not part of our
// schema, so statements::all() does not list the statement.

#include "store/statements/statements.h"

namespace leasehold::statements {

/// $1 the entry's time in microseconds, $2 its address, $3 its text.
extern const Statement kLegalLogInsert;

}  // namespace leasehold::statements
