#pragma once
// The IPv6 leases that overlap a pool without being one of its units: prefixes from before
// delegated-len changed, a prefix over a pool of addresses, addresses under a pool of prefixes.
// Looking up a unit does not find them, so a frontend remembers them. It is not told of renewals,
// so an entry stays until the store shows that the lease has ended. Not thread-safe.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "domain/config.h"

namespace leasehold {

class MisfitLeases {
  public:
    /// Further leases are not remembered; these take some 64 MB.
    static constexpr std::size_t kMax = 1'000'000;

    bool empty() const { return lengths_.empty(); }
    /// Returns false if a lease is known at its address already, or if there is no room.
    bool add(const Prefix& lease);
    void remove(const Ip& address);
    /// The lease that begins at the address.
    std::optional<Prefix> at(const Ip& address) const;

    /// If a lease overlaps the unit: where the next unit begins that this lease leaves free. The
    /// result wraps around at the end of the address space. `links` stay free for addresses.
    std::optional<Ip> next_unit_behind(const Prefix& unit,
                                       std::span<const ExcludedLink> links) const;
    /// The first addresses of the leases that overlap the range, `max` at most.
    std::vector<Ip> overlapping(const IpRange& range, std::size_t max) const;

  private:
    std::map<Ip, std::uint8_t> lengths_;
    std::map<std::uint8_t, std::size_t> counts_;  ///< by length
};

}  // namespace leasehold
