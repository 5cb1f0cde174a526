#pragma once
// Commands about the leases of one family, and how they find leases. Each has one function for
// lease4- and lease6-.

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
                                           kLeaseFields.known};
inline constexpr KnownArguments kLease6Key{
    "iaid identifier identifier-type ip-address subnet-id type", kLeaseFields.known};

/// False of a row that only keeps an offer, or remembers nobody: its lease was deleted, or its
/// quarantine is over.
bool is_lease(const Lease& row);

/// Which leases; the filter's own kind counts for nothing.
struct LeaseWalk {
    std::span<const LeaseKind> kinds;
    LeaseFilter filter = {};
    Cursor from{std::nullopt, SIZE_MAX};  ///< so many are wanted at most
};

/// Shows leases ascending by address until `next` answers false. Error: the database's.
Result<void> for_each_lease(LeaseStore& leases, const LeaseWalk& walk,
                            const std::function<bool(const Lease&)>& next);

/// The lease that the arguments name, by `ip-address`, or by `subnet-id` and an identifier.
std::optional<Lease> find_lease(Arguments& arguments, const CommandContext& context);

/// Ends the text that the lease was not found: with a dot, or with the subnet that there is not.
std::string why_not_found(const CommandContext& context);

}  // namespace leasehold
