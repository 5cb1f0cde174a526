#include "server/database/reserved_counter.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "domain/configs.h"
#include "store/lease_table/lease_index.h"

namespace leasehold {
namespace {

constexpr std::size_t kReservedAtOnce = 512, kReservedLookUpsMax = 4;
constexpr std::int64_t kReservedMost = std::numeric_limits<std::int64_t>::max();

/// The parts of the pool that the configuration or a hosts database keeps from new clients, sorted.
std::vector<IpRange> reserved_parts(const Subnet& subnet, const Pool& pool,
                                    const StoredReservations* stored) {
    std::vector<IpRange> parts = subnet.reserved.parts_in(pool.range);
    if (stored == nullptr) return parts;
    const auto add = [&](std::uint32_t subnet_id) {
        auto next =
            std::ranges::lower_bound(*stored, StoredReservation{subnet_id, pool.range.first});
        for (; next != stored->end() && next->subnet_id == subnet_id &&
               pool.range.contains(next->address);
             ++next) {
            const Ip last = Prefix{next->address, next->length}.last();
            parts.push_back({next->address, std::min(last, pool.range.last)});
        }
    };
    const ReservationModes& modes = subnet.reservation_modes;
    if (modes.global) add(kGlobalReservations);
    if (modes.in_subnet && !modes.out_of_pool) add(subnet.id);
    std::ranges::sort(parts);
    return parts;
}

/// The index of the pool's address or prefix that contains this address.
std::uint64_t unit_at(const Pool& pool, const Ip& address) {
    return pool.delegated_length == 0 ? address.distance_from(pool.range.first)
                                      : address.prefixes_from(pool.range.first, pool.length());
}

/// Is the row among the pool's assigned or declined leases already?
bool is_counted_lease(const Lease* row, const CountedPool& pool) {
    if (row == nullptr || row->kind != pool.kind || row->subnet_id != pool.subnet_id) return false;
    const LeaseState state = IndexedLease::of(*row).state;
    return state == LeaseState::Assigned || state == LeaseState::Declined;
}

}  // namespace

void ReservedCounter::add_runs(const Subnet& subnet, LeaseKind kind) {
    for (const Pool& pool : subnet.pools_of(kind)) {
        std::optional<std::uint64_t> counted_to;
        for (const IpRange& part : reserved_parts(subnet, pool, stored_.get())) {
            // Reservations may repeat each other, or lie in the same prefix of the pool.
            const std::uint64_t last = unit_at(pool, part.last);
            if (counted_to >= last) continue;
            const std::uint64_t first =
                std::max(unit_at(pool, part.first), counted_to ? *counted_to + 1 : 0);
            const auto more = std::min<std::uint64_t>(last - first, kReservedMost - 1);
            runs_.push_back({{kind, subnet.id, pool.pool_id},
                             pool.at(first),
                             static_cast<std::int64_t>(more) + 1});
            counted_to = last;
        }
    }
}

Result<void> ReservedCounter::step(LeaseStore& store, const Configs& configs,
                                   std::shared_ptr<const StoredReservations> stored,
                                   std::int64_t version) {
    // A count that has begun is finished first, or frequent changes would keep it from ending.
    if (next_ == 0) {
        const bool is_same =
            v4_.lock() == configs.v4 && v6_.lock() == configs.v6 && stored_ == stored;
        if (is_same && version_ == version) return {};
        if (!is_same) {
            v4_ = configs.v4;
            v6_ = configs.v6;
            stored_ = std::move(stored);
            runs_.clear();
            for (const Family family : configs.families()) {
                for (const Subnet& subnet : configs.of(family)->subnets) {
                    for (const LeaseKind kind : kinds_of(family)) add_runs(subnet, kind);
                }
            }
        }
        version_ = version;
    }
    for (std::size_t i = 0; i < kReservedLookUpsMax && next_ < runs_.size(); ++i) {
        const auto some =
            std::span(runs_).subspan(next_, std::min(kReservedAtOnce, runs_.size() - next_));
        Question question;
        for (const Run& run : some) question.candidates.push_back(run.first);
        const auto facts = store.look_up({&question, 1});
        if (!facts) {
            version_ = -1;
            return std::unexpected(facts.error());
        }
        for (const Run& run : some) {
            const bool is_leased = is_counted_lease(facts->front().at(run.first), run.pool);
            std::int64_t& count = partial_[run.pool];
            count += std::min(run.size - (is_leased ? 1 : 0), kReservedMost - count);
        }
        next_ += some.size();
    }
    if (next_ < runs_.size()) return {};
    next_ = 0;
    counts_ = std::exchange(partial_, {});
    return {};
}

}  // namespace leasehold
