#pragma once
// The changes that writers make. An edit applies to any plan, so a writer that loses a race can
// repeat it on the winner's revision. Some edits are always wrong, and some only on certain plans.

#include <string>
#include <vector>

#include "base/random.h"
#include "revisions/site_plan.h"

namespace leasehold::sim {

struct PlanEdit {
    std::uint64_t number = 0;  ///< unique in a run; also the revision's write_id
    std::uint64_t seed = 0;    ///< decides what the edit does
    bool uses_tags = false;
    bool makes_room = false;  ///< it only gives both home subnets their largest pools
};

/// `first_host6` is the number of the first client of DHCPv6.
SitePlan first_plan(Random& random, unsigned first_host6);
/// Returns what it did, as names for Counts.
std::vector<std::string> apply_edit(const PlanEdit& edit, SitePlan& plan);

}  // namespace leasehold::sim
