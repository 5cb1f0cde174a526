#pragma once
// How well a frontend and its cluster serve, in one word and with the reason: for cluster-status,
// and for those who ask whether clients may be sent here. Pure functions.

#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/cluster_status.h"
#include "control/controlled_frontend.h"

namespace leasehold {

enum class HealthLevel : std::uint8_t {
    Ok,
    Impaired,     ///< answers some clients, or might not answer the next
    Down,         ///< answers nobody
    Unreachable,  ///< nobody here knows how it does
};

/// "OK", "Impaired", "Down", "Unreachable".
std::string_view name_of(HealthLevel level);

struct Health {
    HealthLevel level = HealthLevel::Ok;
    std::string why = {};  ///< empty: it is Ok
    bool operator==(const Health&) const = default;
};

/// The frontend that is asked, as it knows itself.
Health health_of(const FrontendStatus& status);
/// Any frontend, as gossip tells.
Health health_of(const Member& member);
/// All of them together. `own`: of the frontend that is asked.
Health health_of(const ClusterStatus& cluster, const Health& own);

}  // namespace leasehold
