#pragma once
// Leases as Kea's commands show and take them.

#include "control/arguments.h"
#include "domain/config.h"
#include "store/lease_store.h"

namespace leasehold {

/// What Kea shows as the DUID of a declined address.
inline constexpr const char* kDuidOfNobody = "00:00:00";

Json lease_to_json(const Lease& lease);
/// A client identifier or DUID of a length that clients may send.
LeaseKey client_key(Arguments& arguments, const std::string& argument, Family family);

/// `type` of a command about DHCPv6: "IA_NA", if it is not there, or "IA_PD".
LeaseKind kind_in(Arguments& arguments, Family family);

/// A lease as somebody wants it.
struct WantedLease {
    Lease lease;      ///< expires_at is not filled in
    ClientId client;  ///< empty of a declined address, which belongs to nobody
    const Subnet* subnet = nullptr;
    /// When it is to end, in seconds since 1970 by the database's clock; 0: after its lifetime.
    std::int64_t expire = 0;
    /// ExpiredReclaimed or Released, if a lease that has ended is to be marked so.
    std::optional<LeaseState> ended_as;
    bool create = false;  ///< force-create
};

/// Reads what lease4-add and its kin take. What has to do with the configuration, such as an
/// address outside of its subnet, is a conflict. `config` outlives the result.
WantedLease wanted_lease(Arguments& arguments, const Config& config);
/// Whose it is, by its client_id and hwaddr.
void name_owner(WantedLease& wanted, const Config& config);

}  // namespace leasehold
