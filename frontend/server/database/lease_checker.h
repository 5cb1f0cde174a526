#pragma once
// Implements sanity-checks.lease-checks for one family. After a start, or a reload that changes the
// subnets, it finds leases whose subnet id does not fit their address, and logs, moves or deletes
// them. It also corrects the owner keys of a subnet that has left its shared network; with `none`,
// only after a reload. Runs on the housekeeping thread.

#include <memory>
#include <optional>
#include <string>

#include "domain/subnet_finder.h"
#include "server/observer/observer_log.h"
#include "server/runtime/shared_value.h"
#include "store/lease_store.h"

namespace leasehold {

class LeaseChecker {
  public:
    /// Both arguments must outlive this object.
    LeaseChecker(const ConfigHolder& config, const Log& log) : configs_(config), log_(log) {}

    /// Checks a bounded number of leases, if any are left. After an error of the store the next
    /// call goes on at the same place.
    Result<void> step(LeaseStore& store);

  private:
    /// One pass over the table.
    struct Pass {
        explicit Pass(const Config& config) : finder(config) {}

        SubnetFinder finder;
        std::size_t place = 0;  ///< which of the ascending ranges of addresses is being read
        std::optional<Ip> after;
        bool is_urgent = false;  ///< clients may be waiting for its moves
        std::size_t moved = 0, left = 0;
        std::string example;  ///< the first lease that was left in a wrong subnet
    };

    Result<void> check_page(LeaseStore& store, std::span<const Lease> rows);
    Result<void> move(LeaseStore& store, std::span<const LeaseMove> moves);
    Result<void> remove(LeaseStore& store, std::span<const Lease* const> rows);
    bool may_delete(const Lease& row, const Subnet* right) const;
    void report() const;

    const ConfigHolder& configs_;
    const Log& log_;
    std::shared_ptr<const Config> config_;  ///< of the last step
    std::optional<Pass> pass_;              ///< nullopt once every lease has been checked
};

}  // namespace leasehold
