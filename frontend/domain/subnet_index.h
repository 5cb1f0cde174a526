#pragma once
// Finds the subnets that may be selected for a message without looking at all of them. It only
// narrows the search: its keys are hashes, so the caller tests each subnet that it finds.

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "base/ip.h"

namespace leasehold {

struct Subnet;

class SubnetIndex {
  public:
    SubnetIndex() = default;
    /// A list of a few subnets gets no index, because searching all of them is faster.
    explicit SubnetIndex(std::span<const Subnet> subnets);

    bool empty() const { return entries_.empty(); }
    /// The positions of the subnets whose prefix may contain the address, in ascending order.
    std::vector<std::uint32_t> holding(const Ip& address) const;
    /// The same for those that may have this relay address, interface or interface-id.
    std::vector<std::uint32_t> named(ByteView name) const;
    bool operator==(const SubnetIndex&) const = default;

  private:
    void find(std::uint64_t key, std::vector<std::uint32_t>& positions) const;

    std::vector<std::pair<std::uint64_t, std::uint32_t>> entries_;  ///< key and position, sorted
    std::vector<std::uint8_t> lengths_;                             ///< of the prefixes, each once
};

}  // namespace leasehold
