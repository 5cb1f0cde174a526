#pragma once
// The health of a frontend and of its cluster, as a level with a reason. Both follow from lists of
// troubles (base/trouble.h). Used by cluster-status, /readyz and the metrics. Pure functions.

#include <span>
#include <string>
#include <vector>

#include "base/trouble.h"
#include "cluster/cluster_status.h"
#include "control/controlled_frontend.h"

namespace leasehold {

struct Health {
    HealthLevel level = HealthLevel::Ok;
    std::string why = {};  ///< empty if the level is Ok
    bool operator==(const Health&) const = default;
};

/// How long the oldest pending record has waited. Zero if there is none.
Duration age_of(const DnsBacklog& backlog);

/// The trouble of a frontend without its database. `cause` is what the driver has said, if known.
Trouble no_session(std::string cause = {});

/// All troubles of this frontend: FrontendStatus::troubles, and those that its other fields show.
std::vector<Trouble> troubles_of(const FrontendStatus& status);
/// The troubles of a member: those that it tells, and those that gossip shows. `own` are this
/// frontend's.
std::vector<Trouble> troubles_of(const MemberStatus& status, const ClusterStatus& cluster,
                                 std::span<const Trouble> own);

/// The gravest level of the troubles, with the texts of those that have it.
Health health_of(std::span<const Trouble> troubles);
/// The health of this frontend.
Health health_of(const FrontendStatus& status);
/// The health of the whole cluster. `own` are the troubles of this frontend.
Health health_of(const ClusterStatus& cluster, std::span<const Trouble> own);

}  // namespace leasehold
