#pragma once
// The lease lookups that the lease commands share. Used on the store thread.

#include <functional>
#include <span>

#include "control/command.h"
#include "control/stores/lease_json.h"

namespace leasehold {

/// The fields of a lease, as lease4-add takes them and lease4-get shows them.
inline constexpr KnownArguments kLeaseFields{
    "client-id cltt comment duid expire force-create fqdn-fwd fqdn-rev hostname hw-address iaid "
    "ip-address pool-id preferred-lft prefix-len state subnet-id type user-context valid-lft"};
/// The arguments that identify one lease, for find_lease().
inline constexpr KnownArguments kLease4Key{"identifier identifier-type ip-address subnet-id",
                                           kLeaseFields.known,
                                           "identifier identifier-type subnet-id"};
inline constexpr KnownArguments kLease6Key{
    "iaid identifier identifier-type ip-address subnet-id type", kLeaseFields.known,
    "iaid identifier identifier-type subnet-id"};

/// False if the row only holds an offer, or has no owner because its lease was deleted or its
/// quarantine has ended.
bool is_lease(const Lease& row);

/// Selects leases. `kinds` overrides the filter's own kind.
struct LeaseWalk {
    std::span<const LeaseKind> kinds;
    LeaseFilter filter = {};
    Cursor from{std::nullopt, SIZE_MAX};  ///< where to start, and the most leases to list
};

/// Calls `next` for each lease in order of address, until it returns false. Fails if the database
/// does.
Result<void> for_each_lease(LeaseStore& leases, const LeaseWalk& walk,
                            const std::function<bool(const Lease&)>& next);

/// The lease that the arguments name, by `ip-address`, or by `subnet-id` and an identifier. A
/// limited caller finds only those of its subnets.
std::optional<Lease> find_lease(Arguments& arguments, const CommandContext& context);

/// True if the arguments of a deletion name another subnet or client than the lease has.
bool contradicts(const Json& arguments, const Lease& lease);

/// The end of a "not found" text: a full stop, or a remark that the subnet does not exist.
std::string why_not_found(const CommandContext& context);

}  // namespace leasehold
