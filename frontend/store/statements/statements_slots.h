#pragma once
// The statements about `lease_slot` (domain/limits/slot_choice.h). The reads return class_hash,
// slot, write_id, address, and 1 if the slot is taken or else 0.

#include "store/statements/statements.h"

namespace leasehold {

/// The fragment @slotcolumns: the columns of those reads, for the row `s`, with the margin in $1.
std::string slot_columns(Dialect dialect);

namespace statements {

/// $1 the skew margin in microseconds, $2 addresses.
extern const Statement kSlotsAt;
/// $1 the skew margin. Lists: $2 class_hash, $3 the first and $4 the last slot.
extern const Statement kSlotsIn;
/// $1 the skew margin; $2 class_hash and $3 slot after which to start; $4 limit. Ascending.
extern const Statement kSlotsPage;
/// Lists, sorted by the first two: $1 class_hash, $2 slot, $3 address, $4 owner, $5 the new
/// write_id, $6 the write_id that was seen. Writes the slots that have no row or one of these two
/// write_ids, and returns their class_hash and slot.
extern const Statement kSlotsTake;
/// Deletes the slots of the addresses $1, except those with one of the write_ids $2.
extern const Statement kSlotsFree;
/// Lists: $1 class_hash, $2 slot, $3 write_id. Deletes those that still have this write_id.
extern const Statement kSlotsForget;

}  // namespace statements
}  // namespace leasehold
