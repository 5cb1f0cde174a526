#pragma once
// Checks promise P8: while a free address or prefix exists and a frontend has its database, a
// client that keeps asking gets a lease within a bounded time. It looks once a second. Only an
// address or prefix that was free for the whole time counts, so a client that loses fair races for
// the last ones does not starve.

#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client.h"
#include "domain/configs.h"

namespace leasehold::sim {

class StarvationWatch {
  public:
    static constexpr Duration kWaitMax = seconds(30);

    /// No frontend can serve, or the pools are changing: every wait begins anew.
    void excuse();
    /// Returns how the promise was broken, if it was.
    std::optional<std::string> look(std::span<Client* const> clients, std::span<const Lease> rows,
                                    const Configs& configs, DatabaseTime now);

  private:
    /// An address or prefix of this kind that has been free for kWaitMax.
    std::optional<Prefix> long_free(const Config& config, LeaseKind kind,
                                    std::span<const Lease> rows, DatabaseTime now);

    /// For each pool, by its first address: when each of its parts was last seen taken.
    std::map<Ip, std::vector<DatabaseTime>> taken_at_;
    std::map<std::pair<HardwareAddress, LeaseKind>, DatabaseTime> waiting_since_;
};

}  // namespace leasehold::sim
