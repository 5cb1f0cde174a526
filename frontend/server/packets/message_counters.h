#pragma once
// Maps message types to their counters.

#include <cstdint>
#include <optional>

#include "server/observer/counters.h"

namespace leasehold {

/// `type` is Peek::type.
Counter received_counter(Family family, std::uint8_t type);
/// Returns nothing for a reply without a type (BOOTP).
std::optional<Counter> sent_counter(Family family, std::uint8_t type);

}  // namespace leasehold
