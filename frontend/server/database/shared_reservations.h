#pragma once
// The reservations of the hosts databases, as other threads see them.

#include <atomic>
#include <string>

#include "base/time.h"
#include "domain/stored_reservation.h"
#include "server/runtime/shared_value.h"

namespace leasehold {

struct SharedReservations {
    SharedValue<StoredReservations> rows;  ///< replaced only if they have changed
    /// When the last complete read began. It is set after `rows`, so load it before them.
    std::atomic<MonotonicTime> read_from = MonotonicTime{};
    SharedValue<std::string> error;  ///< nullptr once a later read has got past it
};

}  // namespace leasehold
