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

/// True if a renewal can be decided without reading the client's leases. In a shared network the
/// client may have further ones, which its renewal must find and end.
inline bool may_renew_unread(const Request& request) {
    return request.subnet != nullptr && request.network == nullptr;
}

/// Turns a renewal's claim into an extension, which writes only a lease that is no longer young.
/// False if the lease is infinite, and so has no end to move.
bool make_extension(Claim& claim, const LeaseCache& cache);

}  // namespace leasehold
