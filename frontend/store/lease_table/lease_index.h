#pragma once
// What the database keeps of a lease beside the lease itself, so that it is found by its device
// and counted (table `lease_index`).

#include <array>
#include <optional>

#include "base/bytes.h"
#include "domain/configs.h"
#include "store/lease_counts.h"

namespace leasehold {

struct IndexedLease {
    CountedPool pool;  ///< of() believes the lease; place() knows better
    /// The lease's; Released for what is none, such as an offer that nobody has requested.
    LeaseState state = LeaseState::Assigned;
    /// search_hash() of hardware address, client identifier and host name.
    std::array<std::int32_t, 3> hashes{};

    static IndexedLease of(const Lease& row);
    bool operator==(const IndexedLease&) const = default;
};

/// Finds the pool that `lease` is counted in: the one that has its address now, whatever pool-id
/// was configured when it was given. Where `configs` does not have the subnet, it stays where it
/// was `before`: another frontend may have it.
void place(IndexedLease& lease, const Ip& address, const std::optional<IndexedLease>& before,
           const Configs& configs);

/// 0: of nothing. Others may have the same: whoever searches by it looks at the lease as well.
std::int32_t search_hash(ByteView value);

/// Counts what became of a row; nothing: there was none, or there is none any more.
void count_change(const std::optional<IndexedLease>& before,
                  const std::optional<IndexedLease>& after, PoolCounts& counts);

}  // namespace leasehold
