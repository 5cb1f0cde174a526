#pragma once
// A HostStore over one SQL database: its tables `reservation` and, for DHCPv6, `reservation_ipv6`.
// Reads, and never writes: SELECT is all that its user needs. Connects when it is first asked, and
// again after a loss.

#include <functional>
#include <memory>
#include <string>

#include "base/time.h"
#include "domain/config.h"
#include "store/hosts/host_store.h"
#include "store/sql/database.h"

namespace leasehold {

/// The configuration in use: rows are read with its option-defs, and checked against its subnets.
using HostsConfig = std::function<std::shared_ptr<const Config>(Family)>;
/// Told of what a row has that cannot be used; the rest of the row counts.
using TellRow = std::function<void(const std::string& what)>;

class SqlHostStore final : public HostStore {
  public:
    SqlHostStore(SessionHandle session, HostsConfig config, TellRow tell, Duration deadline);

    Result<std::vector<std::vector<Reservation>>> look_up(
        Family family, std::span<const HostQuestion> questions) override;

  private:
    /// Adds the answers to some questions to `found`.
    Result<void> read_hosts(Family family, std::span<const HostQuestion> questions,
                            std::span<std::vector<Reservation>> found);

    Database database_;
    HostsConfig config_;
    TellRow tell_;
};

}  // namespace leasehold
