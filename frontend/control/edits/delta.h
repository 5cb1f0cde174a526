#pragma once
// Adds a partial body to a body, or removes it, as Kea's subnet4-delta-add and -del do. Pools are
// identified by their addresses, and options by their space, code and client-classes.

#include <cstddef>

#include "config/objects/names.h"
#include "control/envelope.h"

namespace leasehold {

/// Scalars and options are replaced, maps and pools are merged, and other lists are extended.
void add_delta(Json& body, const Json& delta, const OptionObjectNames& names);

/// Removes a scalar whatever its value, and a pool if the delta has nothing but its addresses. An
/// option without client-classes stands for all with its code. Returns how many values are gone.
std::size_t remove_delta(Json& body, const Json& delta, const OptionObjectNames& names);

}  // namespace leasehold
