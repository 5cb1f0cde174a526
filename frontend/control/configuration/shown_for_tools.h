#pragma once
// The changes that config-get makes so that tools such as Stork understand a cluster. Stork adds up
// the lease statistics of all servers, except for a partner and the backups in `high-availability`,
// and it stores no server that is missing from its own `peers`.

#include <string>

#include "cluster/cluster_status.h"
#include "control/envelope.h"
#include "domain/config.h"
#include "domain/settings/log_settings.h"

namespace leasehold {

/// Changes the section of `config` in an effective document. Logs get their full names from
/// `loggers`. The frontends appear as one pair and its backups, as in status-get, and
/// use-lease-database as an entry of config-databases. The loader undoes both
/// (config/document/tool_view.h). `name` is this frontend's; `cluster` may be nullptr.
void show_for_tools(Json& document, const Config& config, const std::vector<LoggerConfig>& loggers,
                    const std::string& name, const ClusterStatus* cluster);

}  // namespace leasehold
