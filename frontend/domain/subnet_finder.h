#pragma once
// Finds the subnet that a stored lease belongs to, by its address (lease-checks). Points into the
// Config, which must outlive it.

#include <vector>

#include "domain/config.h"

namespace leasehold {

class SubnetFinder {
  public:
    explicit SubnetFinder(const Config& config);

    /// The subnet that the lease names, if that fits its address; else another that does; else
    /// nullptr. A prefix may be reserved anywhere, so it keeps its subnet unless another one has
    /// it in a pool.
    const Subnet* subnet_of(const Lease& lease) const;

  private:
    struct Range {
        IpRange addresses;
        const Subnet* subnet = nullptr;
        Ip reach = {};  ///< the highest address of this range and of those before it
    };

    static const Subnet* find(const std::vector<Range>& ranges, const Ip& address);

    const Config& config_;
    std::vector<Range> links_, prefix_pools_;  ///< ascending by their first addresses
};

}  // namespace leasehold
