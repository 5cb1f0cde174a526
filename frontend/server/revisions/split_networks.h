#pragma once
// Stork edits a shared network by deleting it, adding it again, and then adding each subnet back.
// A frontend that served those steps would refuse the clients whose lease is not in their relay's
// own subnet. This recognises such a step, so that the follower can wait for the last one.

#include "config/objects/object.h"
#include "domain/configs.h"

namespace leasehold {

/// True if `state` has deleted or rewritten a shared network of `served`, and leaves one of its
/// subnets outside it. `served` must come from merge().
bool splits_network(const Configs& served, const ConfigState& state);

}  // namespace leasehold
