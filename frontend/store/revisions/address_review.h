#pragma once
// Compares a change of the configuration with the databases: the live leases that it endangers, and
// the reservations in hosts databases that it strands. Commands, reloads, `leasehold -t` and
// leasehold-admin all use this one review. Its calls block.

#include <map>
#include <span>
#include <string>
#include <vector>

#include "store/hosts/host_table.h"
#include "store/revisions/lease_impact.h"

namespace leasehold {

/// What the databases still have of a deleted subnet.
struct LeftBehind {
    Family family = Family::V4;
    std::uint32_t subnet_id = 0;
    std::uint64_t leases = 0;        ///< live ones
    std::uint64_t reservations = 0;  ///< in hosts databases

    /// A sentence that says how to remove them.
    std::string text() const;
};

struct AddressReview {
    LeaseImpact impact = {};
    std::vector<LeftBehind> left_behind = {};
    /// Reservations in hosts databases, counted by the subnet whose id they have. The addresses of
    /// `stranded` ones are now in no subnet. Those of `exposed` ones are in another subnet, which
    /// would give them to other clients.
    std::map<ObjectKey, std::uint64_t> stranded = {}, exposed = {};
    /// Why the leases or the hosts databases could not be read. Empty if they could.
    std::string leases_error = {}, hosts_error = {};
    bool may_drop = false;  ///< see may_drop_clients()

    /// False if the change is known to take no address from a client.
    bool needs_confirmation() const;
    /// A sentence for each finding, except `impact` and `left_behind`.
    std::vector<std::string> warnings() const;
};

/// True if a subnet is new or has another prefix, and so may cover reservations of another id.
bool has_new_subnet(const AddressChange& change);

/// True if the class DROP has a new test. That gets only a warning: leases do not record classes,
/// so a confirmation would be about all of them, even if the test names one device.
bool may_drop_clients(const AddressChanges& changes);

AddressReview review_addresses(LeaseStore& leases, std::span<HostTable* const> hosts,
                               AddressChanges changes);

}  // namespace leasehold
