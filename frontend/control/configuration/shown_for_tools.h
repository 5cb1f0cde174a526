#pragma once
// The changes that config-get makes so that tools such as Stork understand a cluster. Stork adds up
// the lease statistics of all servers, except for a partner and the backups in `high-availability`,
// and it stores no server that is missing from its own `peers`.

#include <string>

#include "cluster/cluster_status.h"
#include "control/envelope.h"
#include "domain/config.h"

namespace leasehold {

/// Changes the section of `config` in an effective document: logs get their full names, and the
/// frontends stand as one pair and its backups, as in status-get. The loader takes the latter back
/// (config/document/tool_view.h). `name` is this frontend's; `cluster` is nullptr if not known.
void show_for_tools(Json& document, const Config& config, const std::string& name,
                    const ClusterStatus* cluster);

}  // namespace leasehold
