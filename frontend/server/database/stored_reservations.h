#pragma once
// Reads which addresses and prefixes the hosts databases reserve, for the count of free ones and
// for DNS. It does not run on the housekeeping thread, which a hosts database that is away must not
// delay.

#include <optional>
#include <utility>
#include <vector>

#include "domain/settings/database_settings.h"
#include "domain/stored_reservation.h"
#include "server/database/served_family.h"
#include "server/database/shared_reservations.h"
#include "store/hosts/host_table.h"

namespace leasehold {

class StoredReservationReader {
  public:
    /// `out` must outlive this object.
    StoredReservationReader(const std::vector<DatabaseConfig>& databases,
                            std::vector<ServedFamily> served, SharedReservations& out);

    /// Reads one page, and publishes the result after the last. Returns the wait until the next
    /// call. After an error the previous result stays.
    Duration tick(MonotonicTime now);

  private:
    Duration start_again(MonotonicTime now);

    std::vector<HostTable> tables_;
    const std::vector<ServedFamily> served_;
    SharedReservations& out_;
    StoredReservations read_;
    std::size_t source_ = 0;  ///< counts through the families of each table
    std::uint64_t from_ = 0;  ///< as in HostTable::page()
    std::pair<std::size_t, std::uint64_t> failed_at_;  ///< source_ and from_ of the last error
    std::optional<MonotonicTime> begun_;
};

}  // namespace leasehold
