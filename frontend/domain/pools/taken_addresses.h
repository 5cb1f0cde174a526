#pragma once
// Which IPv4 addresses are believed taken, and until when: a bitmap of blocks, by number. IPv6
// pools are sparse and need none. Not thread-safe; all times are the database's.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>

#include "base/time.h"
#include "domain/address_set.h"

namespace leasehold {

class TakenAddresses {
  public:
    /// Taken until then. False: there is no room to remember it, and it counts as free.
    bool take(std::uint32_t number, DatabaseTime until);
    void free(std::uint32_t number);
    bool contains(std::uint32_t number, DatabaseTime now) const;
    /// The first number in [first, last] neither taken nor reserved, nor in `also`.
    std::optional<std::uint32_t> next_free(std::uint32_t first, std::uint32_t last,
                                           const AddressSet& reserved, DatabaseTime now,
                                           const TakenAddresses* also = nullptr) const;

    /// The address has a row that stands free, and was changed last at `changed_at`. Known for the
    /// next five to ten seconds.
    void note_freed(std::uint32_t number, DatabaseTime changed_at);
    /// Is it known to have been freed later than that?
    bool freed_after(std::uint32_t number, DatabaseTime changed_at) const;
    void forget_freed(DatabaseTime now);

    /// Addresses that one block covers; blocks are made when something in them is taken.
    static constexpr std::uint32_t kBlockSize = AddressSet::kBlockSize;
    /// 2^25 addresses, some 140 MB when all are leased: what lies beyond is not remembered.
    static constexpr std::size_t kBlocksMax = 8192;

  private:
    /// When the addresses of one aligned block are free again, in seconds since 1970, rounded up.
    struct Block {
        std::array<std::uint64_t, kBlockSize / 64> taken{};
        std::array<std::uint32_t, kBlockSize> until{};
        std::uint32_t taken_count = 0;
        /// No address here is free again before this second.
        std::uint32_t earliest = ~0U;

        void take(std::uint32_t index, std::uint32_t second);
        void free(std::uint32_t index);
        void expire(std::uint32_t now_second);
        bool is_taken(std::uint32_t index) const;
    };
    using ChangeTimes = std::unordered_map<std::uint32_t, DatabaseTime>;

    /// The block of an address with what has expired set free; nullptr: all of it is free.
    const Block* block_of(std::uint32_t number, DatabaseTime now) const;
    /// The first index of the block at or after `index` that is neither taken nor reserved;
    /// kBlockSize: none.
    static std::uint32_t next_free_in(const Block* block, const Block* also,
                                      const AddressSet::Words* reserved, std::uint32_t index);

    std::unordered_map<std::uint32_t, std::unique_ptr<Block>> blocks_;
    ChangeTimes freed_lately_, freed_before_;
    DatabaseTime turned_at_;  ///< when the one became the other
};

}  // namespace leasehold
