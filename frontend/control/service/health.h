#pragma once
// The health of a frontend and of its cluster, as a level with a reason. Used by cluster-status,
// /readyz and the metrics. Pure functions.

#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/cluster_status.h"
#include "control/controlled_frontend.h"

namespace leasehold {

enum class HealthLevel : std::uint8_t {
    Ok,
    Impaired,     ///< answers some clients, or might not answer the next, or DNS lags
    Down,         ///< answers nobody
    Unreachable,  ///< its state is unknown to this frontend
};

/// "OK", "Impaired", "Down", "Unreachable".
std::string_view name_of(HealthLevel level);

struct Health {
    HealthLevel level = HealthLevel::Ok;
    std::string why = {};  ///< empty if the level is Ok
    bool operator==(const Health&) const = default;
};

/// How long the oldest pending record has waited. Zero if there is none.
Duration age_of(const DnsBacklog& backlog);

/// The health of this frontend. DNS can only impair it, because DHCP does not depend on DNS.
Health health_of(const FrontendStatus& status);
/// The health of a member, according to gossip.
Health health_of(const Member& member);
/// The same, with the revision that it refuses.
Health health_of(const MemberStatus& status);
/// The health of the whole cluster. `own` is that of this frontend.
Health health_of(const ClusterStatus& cluster, const Health& own);

}  // namespace leasehold
