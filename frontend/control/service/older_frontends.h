#pragma once
// Finds the running frontends that lack a feature during a rolling upgrade.

#include <string>
#include <vector>

#include "cluster/member_version.h"
#include "control/controlled_frontend.h"

namespace leasehold {

inline std::vector<std::string> frontends_before_schema(ClusterTopic& frontend, int schema) {
    std::vector<std::string> names;
    const auto cluster = frontend.cluster();
    if (!cluster) return names;
    for (const MemberStatus& each : cluster->members) {
        const Member& member = each.member;
        const bool runs =
            member.state == MemberState::Alive || member.state == MemberState::Suspect;
        if (runs && member.name != cluster->self && schema_in(member.report.version) < schema) {
            names.push_back(member.name);
        }
    }
    return names;
}

}  // namespace leasehold
