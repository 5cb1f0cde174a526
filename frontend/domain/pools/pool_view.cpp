#include "domain/pools/pool_view.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/hash.h"

namespace leasehold {
namespace {

/// Free addresses of the reserve of one's share from which on nobody need look beyond the reserves.
constexpr std::uint64_t kReserveEnough = 64;

const AddressSet kNone;

/// A frontend's part of so many positions; from `reserve` on it is the last resort of all.
struct Slice {
    Slice(std::uint64_t total, Share share)
        : begin(total * share.part / share.parts),
          end(total * (share.part + 1) / share.parts),
          reserve(share.parts == 1 ? end : end - (end - begin + 7) / 8) {}

    std::uint64_t begin, end, reserve;
};

/// After two turns in vain, the share of the next frontend, and so on: right after a start the view
/// knows of no taken address, and its own share may be full.
Share first_searched(const ProbeWish& wish) {
    constexpr std::size_t kOwnTurns = 2;
    const std::size_t further = wish.turn < kOwnTurns ? 0 : wish.turn - kOwnTurns + 1;
    const Share& own = wish.share;
    return {static_cast<std::uint32_t>((own.part + further) % own.parts), own.parts};
}

}  // namespace

/// Of the pools that are counted.
std::uint64_t PoolView::size_of(std::span<const Pool> pools) const {
    std::uint64_t total = 0;
    for (const Pool& pool : pools) {
        if (numbers_.first_of(pool)) total += pool.size();
    }
    return total;
}

/// Of an address, in these laid end to end.
std::optional<std::uint64_t> PoolView::position_of(std::span<const Pool> pools,
                                                   const Ip& address) const {
    std::uint64_t base = 0;
    for (const Pool& pool : pools) {
        if (!numbers_.first_of(pool)) continue;
        if (const auto index = pool.index_of(address)) return base + *index;
        base += pool.size();
    }
    return std::nullopt;
}

void PoolView::observe(DatabaseTime now) {
    now_ = std::max(now_, now);
    held_offers_.expire(now_);
    taken_.forget_freed(now_);
}

void PoolView::observe(DatabaseTime now, MonotonicTime asked, MonotonicTime answered) {
    if (offset_min_ && now + kSetbackMin < offset_min_->at(asked)) set_back(now);
    offset_min_ = ClockOffset::between(now, answered);
    leases_.observe(now, asked);
    observe(now);
}

void PoolView::set_back(DatabaseTime now) {
    PoolView fresh;
    fresh.numbers_ = std::move(numbers_);
    fresh.leases_ = std::move(leases_);
    fresh.leases_.forget_all();
    fresh.setbacks_ = setbacks_ + 1;
    fresh.now_ = now;
    *this = std::move(fresh);
}

bool PoolView::serve(std::span<const Subnet> subnets) {
    const bool changed = numbers_.serve(subnets);
    if (changed) taken_ = {};
    return changed;
}

void PoolView::learn(const Lease& row) {
    leases_seen_.learn(row);
    declines_.learn(row, now_);
    const auto known = numbers_.of(row.address);
    if (!known) return;
    const std::uint32_t number = *known;
    if (taken_.freed_after(number, row.changed_at)) return;
    if (row.address.is_v4()) {
        leases_.learn(row);
        written_offers_.learn(row);
    }
    const DatabaseTime free_at = free_from(row, now_, kSkewMargin);
    if (free_at <= now_) {
        // From the future: the clock was set back since.
        taken_.note_freed(number, std::min(row.changed_at, now_));
        return mark_free(row.address);
    }
    // Another's row may be older than the offer.
    if (taken_.take(number, free_at)) held_offers_.let_go(row.address, row.owner, now_);
}

void PoolView::mark_free(const Ip& address) {
    if (address.is_v4()) {
        leases_.forget(address);
        written_offers_.settle(address);
    }
    if (const auto number = numbers_.of(address)) taken_.free(*number);
}

bool PoolView::believed_taken(const Ip& address) const {
    const auto number = numbers_.of(address);
    return number && taken_.contains(*number, now_);
}

void PoolView::search(std::span<const Pool> pools, std::uint64_t from, std::uint64_t to,
                      std::uint64_t owner_hash, std::size_t count, const AddressSet& reserved,
                      std::vector<Ip>& found) const {
    std::uint64_t base = 0;
    for (const Pool& pool : pools) {
        const auto numbered = numbers_.first_of(pool);
        if (!numbered) continue;
        const std::uint64_t size = pool.size(), first = *numbered;
        const std::uint64_t begin = std::max(from, base), end = std::min(to, base + size);
        // The bitmaps of reserved addresses are of IPv4.
        const bool is_v4 = pool.range.first.is_v4();
        std::uint64_t position = begin;
        while (position < end && found.size() < count) {
            const auto number =
                taken_.next_free(static_cast<std::uint32_t>(first + (position - base)),
                                 static_cast<std::uint32_t>(first + (end - 1 - base)),
                                 is_v4 ? reserved : kNone, now_);
            if (!number) break;
            const Ip address = is_v4 ? Ip::v4(*number) : pool.at(*number - first);
            const bool kept = !is_v4 && reserved.contains(address);
            if (!kept && !held_offers_.held_for_other(address, owner_hash, now_)) {
                found.push_back(address);
            }
            position = base + (*number - first) + 1;
        }
        base += size;
    }
}

std::vector<Ip> PoolView::probes(std::span<const Pool> pools, const Bytes& owner,
                                 const ProbeWish& wish, const AddressSet& reserved) const {
    std::vector<Ip> found;
    const Share share = first_searched(wish);
    const std::uint64_t total = size_of(pools);
    const std::uint64_t owner_hash = hash64(owner, HashSeed::Probe);
    // 2^64 divided by the golden ratio: later turns start far from the earlier ones, so that those
    // who lost one race do not meet in the next.
    const std::uint64_t start = owner_hash + wish.turn * 0x9e3779b97f4a7c15ULL;
    const auto search_around = [&](std::uint64_t from, std::uint64_t to) {
        if (from == to) return;
        const std::uint64_t middle = from + start % (to - from);
        search(pools, middle, to, owner_hash, wish.count, reserved, found);
        search(pools, from, middle, owner_hash, wish.count, reserved, found);
    };
    const Slice own(total, share);
    search_around(own.begin, own.reserve);
    search_around(own.reserve, own.end);
    for (const bool reserves : {true, false}) {
        for (std::uint32_t i = 1; i < share.parts && found.size() < wish.count; ++i) {
            const Slice other(total, {(share.part + i) % share.parts, share.parts});
            search_around(reserves ? other.reserve : other.begin,
                          reserves ? other.end : other.reserve);
        }
    }
    try_sparse(pools, start, owner_hash, wish.count, reserved, found);
    return found;
}

void PoolView::try_sparse(std::span<const Pool> pools, std::uint64_t start,
                          std::uint64_t owner_hash, std::size_t count, const AddressSet& reserved,
                          std::vector<Ip>& found) const {
    for (const Pool& pool : pools) {
        if (found.size() >= count) return;
        if (pool.range.first.is_v4() || numbers_.first_of(pool)) continue;
        // Next to nothing of it is taken: as many tries as addresses are wanted will do.
        for (std::uint64_t i = found.size(); i < count; ++i) {
            const std::array<std::uint64_t, 2> seed{start, i};
            const auto* bytes = reinterpret_cast<const std::uint8_t*>(seed.data());
            const Ip address = pool.at(hash64({bytes, sizeof seed}, HashSeed::Probe) % pool.size());
            if (reserved.contains(address)) continue;
            if (!held_offers_.held_for_other(address, owner_hash, now_)) found.push_back(address);
        }
    }
}

bool PoolView::contested(std::span<const Pool> pools, const Ip& address, Share share,
                         const AddressSet& reserved) const {
    if (share.parts <= 1) return false;
    const Slice own(size_of(pools), share);
    const auto position = position_of(pools, address);
    if (!position || *position < own.begin || *position >= own.reserve) return true;
    // What others have taken of it lately is not known yet.
    const auto enough = static_cast<std::size_t>(
        std::clamp<std::uint64_t>((own.end - own.reserve) / 2, 1, kReserveEnough));
    std::vector<Ip> left;
    search(pools, own.reserve, own.end, 0, enough, reserved, left);
    return left.size() < enough;
}

std::optional<Ip> PoolView::take_over_hold(std::span<const Pool> pools, const Bytes& owner,
                                           Duration length, const AddressSet& reserved) {
    const auto oldest = held_offers_.oldest([&](const Ip& address) {
        return position_of(pools, address) && !believed_taken(address) &&
               !reserved.contains(address);
    });
    if (oldest) held_offers_.hold(*oldest, owner, now_ + length);
    return oldest;
}

std::optional<Ip> PoolView::share_written_offer(std::span<const Pool> pools, const Bytes& owner,
                                                Duration length, const AddressSet& reserved) {
    const auto shared = written_offers_.share(pools, reserved, now_);
    if (shared) held_offers_.hold(*shared, owner, now_ + length);
    return shared;
}

}  // namespace leasehold
