#include "domain/pools/known_leases.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"

namespace leasehold {
namespace {

std::uint64_t key_of_address(const Ip& address) {
    return address.is_v4() ? address.number() : hash64(address.bytes(), HashSeed::Known);
}

/// Covers the length too: the client must name the prefix as it was given.
std::uint64_t hash_of_holder(const Bytes& owner, const Prefix& leased) {
    return hash64(owner, HashSeed::Known) + (leased.address.is_v4() ? 0U : leased.length);
}

}  // namespace

void KnownLeases::switch_on(bool on) {
    on_ = on;
    if (!on) forget_all();
}

void KnownLeases::observe(DatabaseTime database, MonotonicTime asked) {
    offset_max_ = ClockOffset::between(database, asked);
    observed_ = database;
}

bool KnownLeases::is_outdated(const Lease& row) {
    constexpr Duration kLately = seconds(10);
    constexpr std::size_t kChangesMax = 65536;
    const std::uint64_t key = key_of_address(row.address);
    for (const ChangeTimes* changes : {&changed_lately_, &changed_before_}) {
        const auto change = changes->find(key);
        if (change != changes->end() && row.changed_at < change->second) return true;
    }
    if (turned_at_ + kLately <= observed_ || changed_lately_.size() >= kChangesMax) {
        changed_before_ = std::exchange(changed_lately_, {});
        turned_at_ = observed_;
    }
    if (observed_ < row.changed_at + kLately) changed_lately_[key] = row.changed_at;
    return false;
}

void KnownLeases::learn(const Lease& row) {
    if (!on_) return;
    const bool is_old = !row.address.is_v4() && is_outdated(row);
    const bool leased =
        row.state == LeaseState::Assigned && !row.owner.empty() && row.expires_at > observed_;
    // Forgetting is always safe, even if a clock that was set back makes the row look old.
    if (!leased) return forget(row.address);
    const std::uint64_t key = key_of_address(row.address);
    if (is_old || (leases_.size() >= kMax && !leases_.contains(key))) return;
    leases_[key] = {hash_of_holder(row.owner, {row.address, row.prefix_length}), row.expires_at};
}

void KnownLeases::forget(const Ip& address) {
    if (on_) leases_.erase(key_of_address(address));
}

void KnownLeases::forget_all() {
    leases_ = {};
    changed_lately_ = {};
    changed_before_ = {};
    turned_at_ = {};
}

std::uint32_t KnownLeases::seconds_left(const Ip& address, const Bytes& owner,
                                        MonotonicTime now) const {
    return seconds_left(Prefix{address, static_cast<std::uint8_t>(8 * address.bytes().size())},
                        owner, now);
}

std::uint32_t KnownLeases::seconds_left(const Prefix& leased, const Bytes& owner,
                                        MonotonicTime now) const {
    const auto known = leases_.find(key_of_address(leased.address));
    if (known == leases_.end()) return 0;
    const auto& [owner_hash, expires_at] = known->second;
    if (owner_hash != hash_of_holder(owner, leased)) return 0;
    if (expires_at == DatabaseTime::never()) return kInfiniteLifetime;
    const std::int64_t left = (expires_at - offset_max_.at(now)).us / 1'000'000;
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(left, 0, kInfiniteLifetime - 1));
}

}  // namespace leasehold
