#pragma once
// The page /metrics/kea-exporter: the metrics of github.com/mweinelt/kea-exporter 0.7 under the
// same names, so that its dashboards keep working. /metrics has more detail.

#include <string>

#include "control/controlled_frontend.h"

namespace leasehold {

std::string kea_exporter_page(StatisticsTopic& frontend);

}  // namespace leasehold
