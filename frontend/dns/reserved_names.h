#pragma once
// The names that ddns-publish-reservations puts into DNS, with or without a lease. Pure.

#include <map>
#include <string>
#include <vector>

#include "domain/config.h"
#include "domain/stored_reservation.h"

namespace leasehold {

struct ReservedName {
    std::string name;  ///< as Lease::hostname
    Bytes hwaddr = {};
    std::uint32_t ttl = 0;
    bool is_refreshed = false;  ///< ddns-update-on-renew: it is sent again every day
    ConflictMode mode = ConflictMode::CheckWithDhcid;  ///< that of the leases at its address
    bool operator==(const ReservedName&) const = default;
};

struct ReservedNames {
    std::map<Ip, ReservedName> by_address = {};
    /// False until the hosts databases have been read. A name that is missing may then still be
    /// reserved.
    bool is_complete = true;

    const ReservedName* find(const Ip& address) const;
};

/// True if some subnet has ddns-publish-reservations.
bool publishes_reservations(const Config& config);

/// `stored` is nullptr until the hosts databases have been read. The configuration's reservations
/// come before theirs, and those of a subnet before global ones.
ReservedNames reserved_names_of(const Config& config, const StoredReservations* stored);

/// The addresses whose names differ, ascending.
std::vector<Ip> changed_addresses(const ReservedNames& before, const ReservedNames& now);

}  // namespace leasehold
