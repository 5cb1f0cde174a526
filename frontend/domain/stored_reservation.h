#pragma once
// What every frontend keeps in memory of the reservations in the hosts databases: one entry for
// each address or prefix.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "domain/reservation.h"

namespace leasehold {

struct StoredReservation {
    std::uint32_t subnet_id = 0;
    Ip address;
    std::uint8_t length = 0;
    /// Only a reservation's first address has these, for DNS.
    std::optional<std::array<std::uint8_t, 6>> hwaddr = std::nullopt;
    std::string hostname = {};
    auto operator<=>(const StoredReservation&) const = default;
};
/// Of both families, sorted.
using StoredReservations = std::vector<StoredReservation>;

/// Appends the entries of a reservation.
void add_entries_of(const Reservation& host, StoredReservations& all);

}  // namespace leasehold
