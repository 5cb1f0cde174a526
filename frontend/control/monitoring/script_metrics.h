#pragma once
// The metrics of scripts with local delivery.

#include <span>

#include "control/monitoring/exposition.h"
#include "events/kea/script_status.h"

namespace leasehold {

void add_script_metrics(Exposition& page, std::span<const ScriptStatus> scripts);

}  // namespace leasehold
