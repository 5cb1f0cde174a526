#include "domain/pools/held_offers.h"

#include "base/hash.h"

namespace leasehold {

void HeldOffers::hold(const Ip& address, const Bytes& owner, DatabaseTime until, bool newcomer) {
    const std::uint64_t owner_hash = hash64(owner, HashSeed::Probe);
    const auto [entry, is_new] = by_address_.try_emplace(address);
    Holds::iterator& hold = entry->second;
    if (is_new) {
        hold = holds_.emplace(holds_.end());
    } else {
        if (hold->owner_hash != owner_hash) forget_owner(hold);
        holds_.splice(holds_.end(), holds_, hold);
    }
    *hold = {address, newcomer, ++last_number_, owner_hash, until};
    by_owner_[owner_hash] = hold;
    if (holds_.size() > kMax) drop(holds_.begin());
}

void HeldOffers::let_go(const Ip& address, const Bytes& owner, DatabaseTime now) {
    const auto found = by_address_.find(address);
    if (found != by_address_.end() && !held_for_other(address, owner, now)) drop(found->second);
}

void HeldOffers::expire(DatabaseTime now) {
    while (!holds_.empty() && holds_.front().until <= now) drop(holds_.begin());
}

bool HeldOffers::offered_to(const Ip& address, const Bytes& owner, DatabaseTime now) const {
    const Hold* hold = hold_of(address, now);
    return hold != nullptr && hold->owner_hash == hash64(owner, HashSeed::Probe);
}

bool HeldOffers::offered_to_newcomer(const Ip& address, const Bytes& owner,
                                     DatabaseTime now) const {
    return offered_to(address, owner, now) && hold_of(address, now)->newcomer;
}

bool HeldOffers::held_for_other(const Ip& address, const Bytes& owner, DatabaseTime now) const {
    const Hold* hold = hold_of(address, now);
    return hold != nullptr && hold->owner_hash != hash64(owner, HashSeed::Probe);
}

const HeldOffers::Hold* HeldOffers::hold_of(const Ip& address, DatabaseTime now) const {
    const auto found = by_address_.find(address);
    return found != by_address_.end() && found->second->until > now ? &*found->second : nullptr;
}

const HeldOffers::Hold* HeldOffers::hold_for(std::uint64_t owner_hash, DatabaseTime now) const {
    const auto found = by_owner_.find(owner_hash);
    return found != by_owner_.end() && found->second->until > now ? &*found->second : nullptr;
}

std::size_t HeldOffers::Hash::operator()(const Ip& address) const noexcept {
    return address.is_v4() ? address.number() : hash64(address.bytes(), HashSeed::Probe);
}

void HeldOffers::forget_owner(Holds::iterator hold) {
    const auto found = by_owner_.find(hold->owner_hash);
    if (found != by_owner_.end() && found->second == hold) by_owner_.erase(found);
}

void HeldOffers::drop(Holds::iterator hold) {
    forget_owner(hold);
    by_address_.erase(hold->address);
    holds_.erase(hold);
}

}  // namespace leasehold
