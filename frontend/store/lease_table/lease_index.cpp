#include "store/lease_table/lease_index.h"

#include <limits>

#include "base/hash.h"
#include "domain/config.h"
#include "domain/lease_marks.h"

namespace leasehold {

LeaseCount& LeaseCount::operator+=(const LeaseCount& other) {
    assigned += other.assigned;
    declined += other.declined;
    given += other.given;
    reclaimed += other.reclaimed;
    reclaimed_declined += other.reclaimed_declined;
    return *this;
}

LeaseCount LeaseCounts::of(LeaseKind kind, std::uint32_t subnet_id) const {
    constexpr std::uint32_t kLast = std::numeric_limits<std::uint32_t>::max();
    LeaseCount sum;
    const auto end = pools.upper_bound({kind, subnet_id, kLast});
    for (auto row = pools.lower_bound({kind, subnet_id, 0}); row != end; ++row) sum += row->second;
    return sum;
}

std::int32_t search_hash(ByteView value) {
    if (value.empty()) return 0;
    const auto hash = static_cast<std::int32_t>(hash64(value, HashSeed::Known));
    return hash == 0 ? 1 : hash;
}

IndexedLease IndexedLease::of(const Lease& row) {
    const bool is_none =
        row.state == LeaseState::Assigned && (row.owner.empty() || is_open_offer(row));
    return {
        {row.kind, row.subnet_id, row.pool_id},
        is_none ? LeaseState::Released : row.state,
        {search_hash(row.hwaddr), search_hash(row.client_id), search_hash(as_bytes(row.hostname))}};
}

void place(IndexedLease& lease, const Ip& address, const std::optional<IndexedLease>& before,
           const Configs& configs) {
    auto& [kind, subnet_id, pool_id] = lease.pool;
    const auto& config = configs.of(kind == LeaseKind::V4 ? Family::V4 : Family::V6);
    if (const Subnet* subnet = config == nullptr ? nullptr : config->subnet(subnet_id)) {
        const Pool* pool = subnet->pool_of(address, kind);
        pool_id = pool == nullptr ? kOutsidePools : pool->pool_id;
    } else if (before && before->pool.kind == kind && before->pool.subnet_id == subnet_id) {
        pool_id = before->pool.pool_id;
    }
}

/// A client is known by its identifier, else by its hardware address.
static bool is_of_same_client(const IndexedLease& one, const IndexedLease& other) {
    return one.hashes[1] == other.hashes[1] &&
           (one.hashes[1] != 0 || one.hashes[0] == other.hashes[0]);
}

void count_change(const std::optional<IndexedLease>& before,
                  const std::optional<IndexedLease>& after, PoolCounts& counts) {
    const auto is = [](const std::optional<IndexedLease>& row, LeaseState state) {
        return row && row->state == state ? 1 : 0;
    };
    const int was_assigned = is(before, LeaseState::Assigned);
    const int was_declined = is(before, LeaseState::Declined);
    const int is_assigned = is(after, LeaseState::Assigned);
    const bool goes_on =
        was_assigned == 1 && is_assigned == 1 && is_of_same_client(*before, *after);
    const int given = goes_on ? 0 : is_assigned;
    // Another client may have the address before anybody has marked the old lease.
    const bool ended = given == 1 || is(after, LeaseState::ExpiredReclaimed) == 1;
    if (before) {
        counts[before->pool] += {-was_assigned, -was_declined, 0,
                                 ended ? was_assigned + was_declined : 0, ended ? was_declined : 0};
    }
    if (after) {
        counts[after->pool] += {is_assigned, is(after, LeaseState::Declined), given, 0, 0};
    }
}

}  // namespace leasehold
