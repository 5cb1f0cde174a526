#pragma once
// The row of an address that no client holds, as after a decline or a deletion.

#include "domain/lease.h"

namespace leasehold {

/// Empties the columns that identify the client. kChange does the same in SQL.
inline void remove_client(Lease& row) {
    row.owner.clear();
    row.hwaddr.clear();
    row.client_id.clear();
    row.hostname.clear();
}

}  // namespace leasehold
