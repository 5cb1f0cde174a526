#pragma once
// The page /metrics/kea-exporter: what github.com/mweinelt/kea-exporter 0.7 makes of Kea's
// statistics, under the same names, so that dashboards for it go on. /metrics tells more.

#include <string>

#include "control/controlled_frontend.h"

namespace leasehold {

std::string kea_exporter_page(StatisticsTopic& frontend);

}  // namespace leasehold
