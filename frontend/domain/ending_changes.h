#pragma once
// The changes that end a lease on behalf of a command or of the client's next lease.

#include "domain/exchange.h"
#include "domain/lease_marks.h"

namespace leasehold {

/// Frees the row at once, and removes its client.
inline Change release_now(const Lease& row) {
    return {row.address, row.write_id, LeaseState::Released, /*keep_owner=*/false, 0};
}

/// As release_now(), for a command. The client may go on using the address, so frontends give it to
/// others only as a last resort (end_of_deleted).
inline Writes deletion_of(const Lease& row) {
    Writes writes{{release_now(row)}, {}};
    if (row.state == LeaseState::Assigned && !row.owner.empty()) {
        writes.deleted_owner = deleted_owner_of(row.owner);
    }
    return writes;
}

/// As release_now(), but no other client gets the addresses before the lease would have ended.
inline Change hold_until_end(const Lease& row, DatabaseTime now) {
    Change change = release_now(row);
    change.hold_seconds = seconds_to_end(row, now);
    // seconds_to_end() rounds down.
    if (change.hold_seconds < kInfiniteLifetime - 1) ++change.hold_seconds;
    return change;
}

/// True if a lease of this length would overwrite a larger prefix, and with it the only record of
/// the remaining addresses. The repair of a failover then depends on that prefix's end (promise
/// P11), which no frontend remembers if its commit was left in doubt.
inline bool is_larger_prefix(const Lease* row, unsigned length) {
    return row != nullptr && row->kind == LeaseKind::Pd && row->prefix_length < length;
}

}  // namespace leasehold
