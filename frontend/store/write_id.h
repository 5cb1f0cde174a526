#pragma once
// A write_id identifies one write of a row. It is never 0, and has no sign bit, so that SQL's
// bigint shows the same number. The ids of written offers and of declines begin with a mark
// (lease.h).

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "base/random.h"
#include "domain/exchange.h"
#include "domain/fixed_offer.h"

namespace leasehold {

/// DHCPv6 sets Claim::offers for real leases too, and writes no offers.
inline bool writes_offer(const Claim& claim) {
    return claim.offers && claim.lease.kind == LeaseKind::V4;
}

inline std::uint64_t new_write_id(Random& random) {
    const std::uint64_t id = random.next() >> 1;
    if (id >> kFixedOfferShift == kFixedOfferMark) return id >> 1;
    if (id >> kOpenOfferShift == kOpenOfferMark)
        return id - (kOpenOfferMark << kOpenOfferShift) + 1;
    return id == 0 ? 1 : id;
}

/// The first 24 bits of a write_id whose leases hold slots. The look-up reads the slots of such a
/// lease even if the client's message shows no limited class. Another write that has these bits by
/// chance only costs that read.
inline constexpr std::uint64_t kSlotMark = kOpenOfferMark + 1;

inline bool has_slot_mark(std::uint64_t write_id) {
    return write_id >> kOpenOfferShift == kSlotMark;
}

/// One for each exchange.
inline std::vector<std::uint64_t> new_write_ids(Random& random, std::span<const Writes> batch) {
    std::vector<std::uint64_t> ids;
    ids.reserve(batch.size());
    for (const Writes& writes : batch) {
        const std::uint64_t id = new_write_id(random);
        if (writes.decliner != 0) {
            constexpr std::uint64_t kRandomBits = (std::uint64_t{1} << kDeclinerShift) - 1;
            ids.push_back(std::uint64_t{writes.decliner} << kDeclinerShift | (id & kRandomBits));
            continue;
        }
        const auto marked = [id](std::uint64_t mark, unsigned shift) {
            return mark << shift | (id & ((std::uint64_t{1} << shift) - 1));
        };
        const auto holds_slots = [](const Claim& claim) { return !claim.slots.empty(); };
        if (std::ranges::any_of(writes.claims, holds_slots)) {
            ids.push_back(marked(kSlotMark, kOpenOfferShift));
        } else if (std::ranges::any_of(writes.claims, &Claim::open)) {
            ids.push_back(marked(kOpenOfferMark, kOpenOfferShift));
        } else if (std::ranges::any_of(writes.claims, writes_offer)) {
            ids.push_back(marked(kFixedOfferMark, kFixedOfferShift));
        } else {
            ids.push_back(id);
        }
    }
    return ids;
}

}  // namespace leasehold
