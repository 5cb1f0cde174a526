#pragma once
// How many different leases a frontend has seen of each DUID in each network, up to kCountMax. It
// is a hint that says which clients are worth counting in the database, where a search by DUID is
// too slow for every new lease. The table has a fixed size, and forgets clients with few leases
// first. Not thread-safe.

#include <array>
#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "domain/lease.h"

namespace leasehold {

class LeasesSeen {
  public:
    /// A row of the store. It may be told more than once. Needs only its state and owner.
    void learn(const Lease& row);
    /// `subnet_id`: as in the client's owner keys. `state`: Assigned for leases, Registered for
    /// addresses that the client made itself. Leases that have ended count until forget().
    std::size_t count(ByteView duid, std::uint32_t subnet_id, LeaseState state) const;
    void forget(ByteView duid, std::uint32_t subnet_id, LeaseState state);

    static constexpr std::size_t kCountMax = 4;

  private:
    struct Client {
        std::uint64_t hash = 0;
        std::array<std::uint64_t, kCountMax> leases{};
        std::size_t count = 0;
    };
    /// The clients with one remainder of their hash, the one seen last first.
    using Bucket = std::array<Client, 4>;
    static constexpr std::size_t kBuckets = 8192;

    std::vector<Bucket> buckets_;  ///< 1.5 MB, from the first lease of IPv6 on
};

}  // namespace leasehold
