#pragma once
// The settings that may differ between the frontends of one cluster.

#include "control/envelope.h"

namespace leasehold {

/// Removes names, interfaces, local addresses, paths and the ways to other hosts from the value of
/// Dhcp4 or Dhcp6, so that the rest can be compared.
void erase_own_settings(Json& dhcp);

}  // namespace leasehold
