#pragma once
// The metrics of this frontend's subscribers.

#include "control/monitoring/exposition.h"
#include "domain/configs.h"
#include "events/status.h"

namespace leasehold {

void add_event_metrics(Exposition& page, const EventsStatus& status, const Configs& configs);

}  // namespace leasehold
