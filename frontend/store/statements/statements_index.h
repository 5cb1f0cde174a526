#pragma once
// The statements about what leases are found and counted by (sql_lease_index.h).

#include "store/statements/statements.h"

namespace leasehold::statements {

/// $1 a version. Rows: now, the columns of `lease_index_state`, then those of a row of
/// `lease_count` but its version, if one is newer than that.
extern const Statement kIndexState;
/// $1 changed_at and $2 the address there, after which to go on; $3 the changed_at before which to
/// stop; $4 limit. Rows: the lease columns, by changed_at and address.
extern const Statement kIndexChanges;
/// $1 addresses; $2 after and $3 up to which address more. Rows of `lease_index`: address, kind,
/// subnet, pool, state, and the hashes of hardware address, client identifier and host name.
extern const Statement kIndexRows;
/// $1 after which address, $2 how many rows to pass over. Row: the address of the next one, if
/// there is any.
extern const Statement kIndexBound;
/// $1 the version that was seen; $2…$5 changed_at to complete, as they are from now on. Changes
/// nothing if another frontend was first.
extern const Statement kIndexTurn;
/// Lists: $1…$8 the columns of kIndexRows.
extern const Statement kIndexWrite;
/// $1 addresses.
extern const Statement kIndexDelete;
/// Lists: $1 kind, $2 subnet, $3 pool, $4…$8 what is added to each count; then $9 the new version.
extern const Statement kCountAdd;
/// Rows: kind, subnet and pool whose numbers of assigned and declined leases differ from the index,
/// and what must be added to both.
extern const Statement kCountErrors;
/// As kSearch, by a key with a hash: $11 search_hash() of the key, $12 since when rows may have
/// changed that the index does not know.
extern const Statement kFind;

}  // namespace leasehold::statements
