#pragma once
// What is known of the cluster, as JSON: Kea's `high-availability` of status-get, which knows pairs
// of servers, and our own cluster-status, which knows everybody.

#include <string>

#include "cluster/cluster_status.h"
#include "control/envelope.h"
#include "control/service/health.h"

namespace leasehold {

/// Tools know only pairs. The first two active servers stand as one, by their places in `peers` and
/// then by name; the others stand as backups. `server` is a part of `relationship`.
std::string_view role_for_tools(const RelationshipStatus& relationship,
                                const HaServerStatus& server);

/// As which_is_meant().
Result<const RelationshipStatus*> find_relationship(const ClusterStatus& cluster,
                                                    const std::string& server_name);
/// Has a partner been asked to rest, and does not yet?
bool is_being_maintained(const RelationshipStatus& relationship);

/// For status-get, one map for each relationship; null if this frontend is alone without
/// `high-availability`. `host_time`: this host's clock.
Json high_availability(const ClusterStatus& cluster, WallTime host_time);
/// For cluster-status. `own`: how this frontend does.
Json to_json(const ClusterStatus& cluster, const Health& own);

/// "Thu, 07 Nov 2019 08:49:37 GMT" (RFC 1123 §5.2.14, as RFC 9110 §5.6.7 has it).
std::string http_date(WallTime time);

}  // namespace leasehold
