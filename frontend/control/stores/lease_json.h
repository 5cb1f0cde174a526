#pragma once
// Leases as Kea's commands show and take them.

#include "control/arguments.h"
#include "domain/config.h"
#include "events/lease_fields.h"
#include "store/lease_store.h"

namespace leasehold {

Json lease_to_json(const Lease& lease);
/// Reads a client identifier or DUID, and complains if no client could send one of that length.
LeaseKey client_key(Arguments& arguments, const std::string& argument, Family family);

/// Reads the `type` of a DHCPv6 command: "IA_NA" (the default) or "IA_PD".
LeaseKind kind_in(Arguments& arguments, Family family);

/// The lease that a command asks to store.
struct WantedLease {
    Lease lease;      ///< expires_at is not filled in
    ClientId client;  ///< empty for a declined address, which has no owner
    const Subnet* subnet = nullptr;
    /// The end in seconds since 1970 by the database's clock. If it is 0, the lifetime applies.
    std::int64_t expire = 0;
    /// ExpiredReclaimed or Released, if a lease that has ended is to be marked so.
    std::optional<LeaseState> ended_as;
    bool create = false;  ///< force-create
};

/// Reads the arguments of an add or update. A mismatch with the configuration, such as an address
/// outside its subnet, is reported as a conflict. `config` must outlive the result.
WantedLease wanted_lease(Arguments& arguments, const Config& config);
/// Sets the lease's owner from its client_id and hwaddr.
void name_owner(WantedLease& wanted, const Config& config);
/// Converts "expire" to a lifetime by the database's clock. The store cannot backdate a lease, so
/// one that has already ended gets a lifetime of 0.
Result<void> expiry_to_lifetime(WantedLease& wanted, DatabaseTime now);
/// Puts the passwords of the row that the lease replaces where its user-context has "*****".
Result<void> keep_secrets(Lease& lease, const Lease* replaced);

}  // namespace leasehold
