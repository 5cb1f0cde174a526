#pragma once
// Brings another server's host reservations into the tables `reservation` and `reservation_ipv6`.
// What stands there already stays as it is: people write to those tables. Repeating it brings what
// came since.

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "admin/import/host_source.h"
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

struct HostTrial {
    HostReport report;
    std::set<std::string> addresses;  ///< of the reservations that would be added
};

/// What import_hosts() would do with these reservations of `server`. It only reads.
Result<HostTrial> try_hosts(std::span<const SourceHost> hosts, std::string_view server,
                            Session& session);

}  // namespace leasehold
