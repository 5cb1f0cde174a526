#pragma once
// Shows changed objects, each as it was and as it will be, for dry runs and config-diff.

#include <cstdint>

#include "config/objects/object.h"
#include "control/envelope.h"

namespace leasehold {

inline constexpr std::size_t kChangesShownMax = 1000;

/// Up to `limit` of the changes, after the first `skip`. The list also ends once the bodies in it
/// exceed 4 MiB.
Json changes_json(const ConfigObjects& before, const ConfigObjects& changes, std::uint64_t skip = 0,
                  std::size_t limit = kChangesShownMax);

}  // namespace leasehold
