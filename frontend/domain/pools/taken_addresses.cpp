#include "domain/pools/taken_addresses.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace leasehold {
namespace {

constexpr std::uint32_t kNeverSecond = ~0U;

/// Rounded up: an address is never believed free before it is.
std::uint32_t second_of(DatabaseTime end) {
    if (end.us <= 0) return 0;
    const std::int64_t second = (end.us - 1) / 1'000'000 + 1;
    return second >= kNeverSecond ? kNeverSecond : static_cast<std::uint32_t>(second);
}

/// The one that has begun.
std::uint32_t current_second(DatabaseTime now) {
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(now.us / 1'000'000, 0, kNeverSecond - 1));
}

std::uint64_t bit(std::uint32_t index) { return std::uint64_t{1} << (index % 64); }

}  // namespace

void TakenAddresses::Block::take(std::uint32_t index, std::uint32_t second) {
    if (!is_taken(index)) ++taken_count;
    taken[index / 64] |= bit(index);
    until[index] = second;
    earliest = std::min(earliest, second);
}

void TakenAddresses::Block::free(std::uint32_t index) {
    if (is_taken(index)) --taken_count;
    taken[index / 64] &= ~bit(index);
}

void TakenAddresses::Block::expire(std::uint32_t now_second) {
    if (now_second < earliest) return;
    earliest = kNeverSecond;
    for (std::uint32_t index = 0; index < kBlockSize; ++index) {
        if (!is_taken(index)) continue;
        if (until[index] <= now_second) {
            free(index);
        } else {
            earliest = std::min(earliest, until[index]);
        }
    }
}

bool TakenAddresses::Block::is_taken(std::uint32_t index) const {
    return (taken[index / 64] & bit(index)) != 0;
}

bool TakenAddresses::take(std::uint32_t number, DatabaseTime until) {
    auto found = blocks_.find(number / kBlockSize);
    if (found == blocks_.end()) {
        if (blocks_.size() >= kBlocksMax) return false;
        found = blocks_.emplace(number / kBlockSize, std::make_unique<Block>()).first;
    }
    found->second->take(number % kBlockSize, second_of(until));
    return true;
}

void TakenAddresses::free(std::uint32_t number) {
    const auto found = blocks_.find(number / kBlockSize);
    if (found == blocks_.end()) return;
    found->second->free(number % kBlockSize);
    if (found->second->taken_count == 0) blocks_.erase(found);
}

const TakenAddresses::Block* TakenAddresses::block_of(std::uint32_t number,
                                                      DatabaseTime now) const {
    const auto found = blocks_.find(number / kBlockSize);
    if (found == blocks_.end()) return nullptr;
    found->second->expire(current_second(now));
    return found->second.get();
}

bool TakenAddresses::contains(std::uint32_t number, DatabaseTime now) const {
    const Block* block = block_of(number, now);
    return block != nullptr && block->is_taken(number % kBlockSize);
}

std::uint32_t TakenAddresses::next_free_in(const Block* block, const Block* also,
                                           const AddressSet::Words* reserved, std::uint32_t index) {
    if (block != nullptr && block->taken_count == kBlockSize) return kBlockSize;
    while (index < kBlockSize) {
        const std::uint64_t used = (block != nullptr ? block->taken[index / 64] : 0) |
                                   (also != nullptr ? also->taken[index / 64] : 0) |
                                   (reserved != nullptr ? (*reserved)[index / 64] : 0);
        const std::uint64_t free_bits = ~used & (~std::uint64_t{0} << (index % 64));
        if (free_bits != 0) {
            return index / 64 * 64 + static_cast<std::uint32_t>(std::countr_zero(free_bits));
        }
        index = (index / 64 + 1) * 64;
    }
    return kBlockSize;
}

std::optional<std::uint32_t> TakenAddresses::next_free(std::uint32_t first, std::uint32_t last,
                                                       const AddressSet& reserved, DatabaseTime now,
                                                       const TakenAddresses* also) const {
    // 64 bits: the pool may end at 255.255.255.255.
    std::uint64_t number = first;
    while (number <= last) {
        const auto here = static_cast<std::uint32_t>(number);
        const Block* block = block_of(here, now);
        const AddressSet::Words* kept = reserved.block(here / kBlockSize);
        const Block* other = also != nullptr ? also->block_of(here, now) : nullptr;
        if (block == nullptr && other == nullptr && kept == nullptr) return here;
        const std::uint32_t index = next_free_in(block, other, kept, here % kBlockSize);
        number = number / kBlockSize * kBlockSize + index;
        if (index < kBlockSize && number <= last) return static_cast<std::uint32_t>(number);
    }
    return std::nullopt;
}

void TakenAddresses::note_freed(std::uint32_t number, DatabaseTime changed_at) {
    DatabaseTime& known = freed_lately_[number];
    known = std::max(known, changed_at);
}

bool TakenAddresses::freed_after(std::uint32_t number, DatabaseTime changed_at) const {
    const auto is_later = [&](const ChangeTimes& freed) {
        const auto found = freed.find(number);
        return found != freed.end() && changed_at < found->second;
    };
    return is_later(freed_lately_) || is_later(freed_before_);
}

void TakenAddresses::forget_freed(DatabaseTime now) {
    constexpr Duration kLately = seconds(5);
    constexpr std::size_t kMax = 65536;
    if (now < turned_at_ + kLately && freed_lately_.size() < kMax) return;
    freed_before_ = std::exchange(freed_lately_, {});
    turned_at_ = now;
}

}  // namespace leasehold
