#pragma once
// Where high availability stands in a configuration's document.

#include <vector>

#include "control/envelope.h"

namespace leasehold {

/// Each map of hooks-libraries[]/parameters/high-availability[] in Dhcp4 or Dhcp6, which must
/// outlive them.
std::vector<Json*> relationships_in(Json& section);

}  // namespace leasehold
