#pragma once
// The reasons why the delivery of events impairs a frontend's health.

#include <string>
#include <vector>

#include "events/status.h"

namespace leasehold {

/// Only the frontend's own subscribers count. Empty if all is well.
std::vector<std::string> troubles_of(const EventsStatus& status);

}  // namespace leasehold
