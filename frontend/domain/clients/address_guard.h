#pragma once
// Promise P12: a client gets only an address that it can use, and that nobody is known to use. Both
// engines pass every address here, whether it comes from a pool, a reservation, a hook or RADIUS.
// What a ping finds is stored as a declined lease (v4/ping_check.h). Pure functions.

#include "domain/exchange.h"

namespace leasehold {

/// Why an address is considered for a client.
enum class AddressSource : std::uint8_t {
    Pool,         ///< it is free
    LiveLease,    ///< the client has it now
    Reservation,  ///< of the file, a hosts database, a hook or RADIUS
};

/// False if the client must not have this address, or the prefix that begins there. `subnet` is the
/// one that the lease would belong to. The address of a router, relay, server or frontend is
/// refused only from a pool, because the client may be that very host.
bool may_have_address(const Subnet& subnet, LeaseKind kind, const Ip& address, AddressSource source,
                      const Facts& facts);

/// True if a command has deleted this client's lease, which has not run out yet.
bool is_deleted_lease_of(const Lease& row, const Bytes& owner, DatabaseTime now);

/// True if the row is free but another host probably uses its address: the address is registered
/// (RFC 9686), or its lease was deleted. The client then gets it only by a reservation, or if its
/// pools have nothing else.
bool is_last_resort(const Lease& row, const Bytes& owner, DatabaseTime now);

}  // namespace leasehold
