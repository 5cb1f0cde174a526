#pragma once
// Finds the live leases whose addresses or prefixes a change of the configuration takes away. It
// reads only the parts of the lease table that the change affects.

#include <string>
#include <vector>

#include "config/objects/object.h"
#include "store/lease_store.h"

namespace leasehold {

struct LeaseImpact {
    /// One for each subnet and cause, with the number of leases and some of their addresses.
    std::vector<std::string> warnings = {};
    /// The change might affect leases, but this database has none at all.
    bool has_no_leases = false;
};

/// `file` has the objects of a frontend's file, which the stored ones replace as in merge().
Result<LeaseImpact> find_lease_impact(LeaseStore& leases, const ConfigObjects& file,
                                      const ConfigObjects& before, const ConfigObjects& after);

}  // namespace leasehold
