#pragma once
// How commands find and change reservations. Clients are looked for by kReservations.

#include "store/statements/statements.h"

namespace leasehold::statements {

// The next six take $1 subnet or -1, $2 host name in lower case or "", $3 how many clients. Rows:
// kHostColumns or kHostColumns6, in the order of the table's key. A client comes with all its rows.

/// $4 identifier, $5 its type, $6 address. Either the first two or the last may be "" for any.
extern const Statement kHostSearch;
extern const Statement kHostSearch6;
/// The clients behind $4 subnet, $5 identifier and $6 its type, without the first $7 of them.
extern const Statement kHostList;
extern const Statement kHostList6;
/// The same within one subnet, which both $1 and $4 name. They read no rows of other subnets.
extern const Statement kHostsOfSubnet;
extern const Statement kHostsOfSubnet6;

/// $1 subnet, $2 identifier, $3 its type.
extern const Statement kHostForget;
extern const Statement kHostForget6;

}  // namespace leasehold::statements
