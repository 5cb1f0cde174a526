#pragma once
// What becomes of a client's own lease: one that is young is told again to a client that extends
// it, and not written (Kea's lease caching).

#include <optional>

#include "domain/exchange.h"

namespace leasehold {

/// True if the lease has not ended: neither released nor expired.
bool is_live(const Lease& own, const Facts& facts);

/// True if a claim of `next` would change nothing in the row but when the lease ends.
bool says_the_same(const Lease& row, const Lease& next);

/// For how many seconds `own`, a live lease, is told again, because a claim of `next` would change
/// nothing but its end; nothing: it is to be written.
std::optional<std::uint32_t> seconds_left_if_young(const Lease& own, const Lease& next,
                                                   const LeaseCache& cache, DatabaseTime now);

}  // namespace leasehold
