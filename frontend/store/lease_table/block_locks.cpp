#include "store/lease_table/block_locks.h"

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "base/hash.h"
#include "store/lease_table/lease_statements.h"

namespace leasehold {
namespace {

/// The advisory lock key for the address block of this prefix length: the prefix bits, followed by
/// a 1 bit that encodes the length. The top address bit is dropped to make room; in practice no two
/// delegated prefixes differ only in that bit.
std::int64_t block_lock_key(std::uint64_t bits, unsigned length) {
    const unsigned rest = 64 - length;
    return std::bit_cast<std::int64_t>(bits >> rest << rest << 1 | std::uint64_t{1} << rest);
}

}  // namespace

std::vector<const Claim*> pointers_to(const std::vector<Claim>& claims) {
    std::vector<const Claim*> pointers;
    pointers.reserve(claims.size());
    for (const Claim& claim : claims) pointers.push_back(&claim);
    return pointers;
}

BoundStatement lock_blocks_and_owners(std::span<const Claim* const> claims) {
    constexpr unsigned kStep = 8, kLongest = 64;
    std::map<std::int64_t, bool> exclusive;
    for (const Claim* claim : claims) {
        if (!claim->lease.owner.empty()) {
            exclusive[std::bit_cast<std::int64_t>(hash64(claim->lease.owner, HashSeed::Known))] =
                true;
        }
        if (claim->lease.kind == LeaseKind::V4) continue;
        const std::uint64_t bits = Reader(claim->lease.address.bytes()).u64();
        const unsigned length = claim->lease.prefix_length;
        const unsigned whole = std::clamp(length / kStep * kStep, kStep, kLongest);
        for (unsigned part = kStep; part < whole; part += kStep) {
            exclusive.try_emplace(block_lock_key(bits, part), false);
        }
        // Single addresses share the lock: the primary key already keeps them apart.
        exclusive[block_lock_key(bits, whole)] |= length < 128;
        const std::uint64_t blocks = length < kStep ? 1U << (kStep - length) : 1;
        for (std::uint64_t next = 1; next < blocks; ++next) {
            exclusive[block_lock_key(bits + (next << (kLongest - kStep)), kStep)] = true;
        }
    }
    std::vector<Argument> arguments(2, Argument::list({}));
    for (const auto& [number, is_exclusive] : exclusive) {
        arguments[0].values.emplace_back(number);
        arguments[1].values.emplace_back(std::int64_t{is_exclusive ? 1 : 0});
    }
    return {&statements::kHold, std::move(arguments)};
}

}  // namespace leasehold
