#include "admin/import/restore_plan.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <utility>

#include "codec/context/relay_context.h"
#include "domain/overlap.h"

namespace leasehold {
namespace {

bool gives_more_than(const RestoredPool& pool, std::uint64_t count) {
    return pool.range.last.prefixes_from(pool.range.first, pool.length) >= count;
}

/// The length of the shortest prefix that can begin at this address.
std::uint8_t aligned_length(const Ip& address) {
    const ByteView octets = address.bytes();
    for (std::size_t count = octets.size(); count > 0; --count) {
        const std::uint8_t octet = octets[count - 1];
        if (octet == 0) continue;
        return static_cast<std::uint8_t>(static_cast<int>(8 * count) - std::countr_zero(octet));
    }
    return 0;
}

/// The prefixes in `apart` do not overlap each other.
bool overlaps_any(const Prefix& space, const std::map<Ip, Lease>& apart) {
    const auto behind = apart.upper_bound(space.last());
    return behind != apart.begin() && space.first() <= space_of(std::prev(behind)->second).last();
}

std::uint8_t hold_length_min(const RestoredPool& pool) {
    const bool joins =
        pool.kind == LeaseKind::Pd && gives_more_than(pool, kRestoreSinglePrefixesMax);
    return joins ? std::uint8_t{0} : pool.length;
}

Lease restore_hold(const Prefix& space, const RestoredPool& pool, DatabaseTime end) {
    Lease lease;
    lease.kind = pool.kind;
    lease.address = space.address;
    lease.prefix_length = space.length;
    lease.subnet_id = pool.subnet_id;
    lease.state = LeaseState::Declined;
    lease.user_context = kHeldByRestore;
    lease.valid_lifetime = pool.lifetime;
    lease.expires_at = end;
    return lease;
}

}  // namespace

bool RestoredPool::is_too_large() const { return gives_more_than(*this, kRestorePoolMax); }

std::vector<RestoredPool> restored_pools(const SubnetPlan& plan) {
    std::vector<RestoredPool> pools;
    for (const PlannedSubnet& subnet : plan.subnets()) {
        const std::uint8_t length = subnet.kind == LeaseKind::V4 ? 32 : 128;
        for (const IpRange& range : subnet.pools) {
            pools.push_back({subnet.kind, subnet.id, range, length, subnet.lifetime_max});
        }
        for (const PlannedPrefixPool& pool : subnet.delegated) {
            const IpRange range{pool.prefix.first(), pool.prefix.last()};
            pools.push_back(
                {LeaseKind::Pd, subnet.id, range, pool.delegated_length, subnet.lifetime_max});
        }
    }
    return pools;
}

RestorePlanner::RestorePlanner(const RestoredPool& pool, DatabaseTime now,
                               std::function<void(RestoreStep)> emit)
    : pool_(pool),
      now_(now),
      end_(end_of(now, pool.lifetime)),
      emit_(std::move(emit)),
      hold_length_min_(hold_length_min(pool)) {
    if (!pool.is_too_large()) next_ = pool.range.first;
}

void RestorePlanner::add(Lease row) {
    const Ip address = row.address, last = space_of(row).last();
    if (last < pool_.range.first || pool_.range.last < address) return;
    if (!group_.empty() && group_last_ < address) settle_group();
    // An address may lie in a prefix: in the part that RFC 6603 excludes, or its router's own. A
    // registration gives way to any claim, so a hold replaces it.
    if (row.kind != pool_.kind || (next_ && row.state == LeaseState::Registered)) {
        if (next_) others_.emplace(address, std::move(row));
        return;
    }
    if (group_.empty()) group_last_ = last;
    group_.push_back(std::move(row));
}

void RestorePlanner::finish() {
    settle_group();
    hold_until(std::nullopt);
}

/// Prefixes of different lengths overlap if one had ended before the other was given. Only the
/// later one goes back to its owner. The rows outside the pool are unknown here, so an ended prefix
/// that reaches beyond it might overlap with a later one.
std::map<Ip, Lease> RestorePlanner::choose_from_group() {
    std::vector<Lease> rows = std::exchange(group_, {});
    std::ranges::sort(rows, std::ranges::greater(),
                      [](const Lease& row) { return std::pair(row.expires_at, row.address); });
    std::map<Ip, Lease> chosen;
    for (Lease& row : rows) {
        const Prefix space = space_of(row);
        const bool inside =
            pool_.range.contains(space.first()) && pool_.range.contains(space.last());
        if ((inside || now_ < row.expires_at) && !overlaps_any(space, chosen)) {
            chosen.emplace(space.address, std::move(row));
            continue;
        }
        if (!row.owner.empty()) emit_({RestoreStep::Kind::Drop, row});
        if (next_) others_.emplace(space.address, std::move(row));
    }
    return chosen;
}

void RestorePlanner::settle_group() {
    for (auto& [address, row] : choose_from_group()) {
        hold_until(address);
        pass(space_of(row));
        extend(std::move(row));
    }
}

void RestorePlanner::extend(Lease row) {
    // Its owner has let it go, and any client may have got it after the backup.
    if (row.state == LeaseState::Released) {
        Lease blocked = restore_hold(space_of(row), pool_, end_);
        blocked.kind = row.kind;
        blocked.pool_id = row.pool_id;
        blocked.write_id = row.write_id;
        return emit_({RestoreStep::Kind::Block, std::move(blocked)});
    }
    if (row.expires_at >= end_) return emit_({RestoreStep::Kind::Keep, std::move(row)});
    // A lease that had ended must not take its name from the owner's later lease. If the owner did
    // come back for this address, its next renewal asks for the records again.
    if (row.state != LeaseState::Assigned && row.state != LeaseState::Registered) {
        row.fqdn_forward = row.fqdn_reverse = false;
        // RADIUS has the Stop of its session, which further records would stretch.
        if (session_in(row.user_context)) row.user_context = with_session(row.user_context, {});
    }
    // Its owner may have renewed it, or come back for it, after the backup.
    if (row.owner.empty()) {
        row.state = LeaseState::Declined;
    } else if (row.state != LeaseState::Registered) {
        row.state = LeaseState::Assigned;
    }
    row.valid_lifetime = pool_.lifetime;
    row.expires_at = end_;
    emit_({RestoreStep::Kind::Extend, std::move(row)});
}

/// Holds everything from next_ up to, but not including, `end`. Beside a prefix of an earlier
/// delegated-len that takes longer prefixes than the pool gives.
void RestorePlanner::hold_until(const std::optional<Ip>& end) {
    const auto fits = [&](const Ip& last) {
        return last <= pool_.range.last && (!end || last < *end);
    };
    while (next_ && fits(*next_)) {
        Prefix space{*next_, std::max(hold_length_min_, aligned_length(*next_))};
        while (!fits(space.last())) ++space.length;
        if (const Lease* other = blocker_at(space.address)) {
            // That row keeps every other lease from beginning here, but guards no further prefix.
            space.length = std::max(space.length, pool_.length);
            extend(*other);
        } else {
            hold(space);
        }
        pass(space);
    }
}

/// The live row among others_ that a hold at this address must not replace, or nullptr.
const Lease* RestorePlanner::blocker_at(const Ip& address) const {
    const auto found = others_.find(address);
    if (found == others_.end()) return nullptr;
    const Lease& row = found->second;
    return row.state != LeaseState::Registered && now_ < row.expires_at ? &row : nullptr;
}

void RestorePlanner::hold(const Prefix& space) {
    Lease lease = restore_hold(space, pool_, end_);
    if (const auto other = others_.find(space.address); other != others_.end()) {
        lease.write_id = other->second.write_id;
    }
    emit_({RestoreStep::Kind::Hold, std::move(lease)});
}

void RestorePlanner::pass(const Prefix& space) {
    const Ip last = space.last();
    others_.erase(others_.begin(), others_.upper_bound(last));
    if (next_) next_ = last < pool_.range.last ? std::optional(last.plus(1)) : std::nullopt;
}

}  // namespace leasehold
