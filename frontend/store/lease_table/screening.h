#pragma once
// Checks a batch of writes before any database is asked, in the same way for every store. An
// exchange is Refused if no database could hold its text. It gets a Conflict if an earlier exchange
// of the batch writes to the same address, owner or slot, or claims addresses that overlap its own.

#include <span>
#include <vector>

#include "base/result.h"
#include "domain/exchange.h"
#include "domain/hostname.h"
#include "domain/lease_columns.h"
#include "domain/lease_context.h"

namespace leasehold {

/// Error: names the field that cannot be stored, and why.
Result<void> check_storable(const Lease& lease);
/// The same of every claim, which must name an owner besides, unless it is nobody's (Declined).
Result<void> check_storable(const Writes& writes);

/// One Outcome per exchange, in order; Applied here means: nothing speaks against asking the
/// database.
std::vector<Outcome> screen(std::span<const Writes> batch);

}  // namespace leasehold
