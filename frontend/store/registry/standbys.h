#pragma once
// Does a failover of the database keep every lease (promise P3)? That needs a standby which each
// commit waits for.

#include <cstdint>
#include <string>

#include "store/session.h"

namespace leasehold {

struct Standbys {
    std::int64_t count = 0;
    /// Why commits wait for none of them; empty if they do, or if there is no standby.
    std::string why_asynchronous{};
    bool operator==(const Standbys&) const = default;
};

/// As this session's commits are treated. Needs no privileges, except that MySQL shows its replicas
/// only to users with PROCESS.
SessionResult<Standbys> read_standbys(Session& session);

/// "2 standbys, but no synchronous one (…)".
std::string describe_standbys(const Standbys& standbys);

}  // namespace leasehold
