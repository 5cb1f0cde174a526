#pragma once
// The values of a reservation that lists and maps show, wherever it is kept.

#include <string>
#include <vector>

#include "control/envelope.h"
#include "domain/reservation.h"

namespace leasehold {

/// A reservation with this class blocks its client.
inline constexpr auto kBlockingClass = "DROP";

struct ReservedDevice {
    HostIdentifier identifier = {};  ///< empty if the reservation has no valid one
    std::uint32_t subnet_id = kGlobalReservations;
    std::vector<Prefix> addresses = {};  ///< and delegated prefixes
    std::string hostname = {}, comment = {};
    bool is_blocked = false;
    bool operator==(const ReservedDevice&) const = default;
};

/// `host` is a map as reservation-add takes it. Wrong values are skipped.
ReservedDevice reserved_device(const Json& host);

/// The `comment` of a map. Empty if it has a password, which a search could reveal.
std::string searchable_comment(const Json& map);

}  // namespace leasehold
