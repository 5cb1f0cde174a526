#pragma once
// Brings another server's host reservations into the tables `reservation` and `reservation_ipv6`.
// What stands there already stays as it is: people write to those tables. Repeating it brings what
// came since.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "admin/import/host_source.h"
#include "domain/reservation.h"
#include "store/session.h"

namespace leasehold {

struct HostReport {
    std::uint64_t read = 0, added = 0;
    std::uint64_t kept = 0;            ///< here already, the same in every column
    std::vector<std::string> missing;  ///< whose is not here, and why
    bool operator==(const HostReport&) const = default;

    std::string text() const;
};

/// The session is of Leasehold's database. Error: a database failed; what was brought stays.
Result<HostReport> import_hosts(HostSource& source, Session& session);

using HostVisitor = std::function<void(const Reservation&)>;

/// A dry run of import_hosts(). It calls `added` for each reservation that the import would add,
/// without that reservation's options.
Result<HostReport> try_hosts(HostSource& source, Session& session, const HostVisitor& added);

}  // namespace leasehold
