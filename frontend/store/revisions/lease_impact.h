#pragma once
// Finds the live leases whose addresses or prefixes a change of the configuration takes away.
// Commands, reloads and leasehold-admin all use it. It reads only the parts of the lease table that
// the change affects.

#include <string>
#include <vector>

#include "store/lease_store.h"
#include "store/revisions/address_plan.h"

namespace leasehold {

inline constexpr char kSubnetIsDeleted[] = "whose subnet is deleted";
inline constexpr char kIsInNoPool[] = "no longer in a pool";
inline constexpr char kIsNoLongerReserved[] = "no longer reserved, and in no pool";

/// The leases of one subnet that lose their addresses for one reason.
struct LostLeases {
    Family family = Family::V4;
    std::uint32_t subnet_id = 0;
    std::string cause = {};  ///< "no longer in a pool"
    std::uint64_t count = 0;
    std::vector<std::string> examples = {};  ///< the first addresses or prefixes
};

struct LeaseImpact {
    std::vector<LostLeases> lost = {};  ///< ascending by family, subnet and cause

    std::uint64_t count() const;
    /// A line for each of the first entries of `lost`, and one that counts the leases of the rest.
    std::vector<std::string> warnings(std::size_t listed_max) const;
};

/// False: whichever leases there are, the change takes none.
bool may_take_leases(const AddressChanges& changes);

Result<LeaseImpact> find_lease_impact(LeaseStore& leases, const AddressChanges& changes);

}  // namespace leasehold
