#pragma once
// A write_id identifies one write of a row. It is never 0, and has no sign bit, so that SQL's
// bigint shows the same number. The ids of written offers, declines and deletions begin with a mark
// (lease_marks.h).

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "base/random.h"
#include "domain/exchange.h"
#include "domain/lease_marks.h"

namespace leasehold {

/// DHCPv6 sets Claim::offers for real leases too, and writes no offers.
inline bool writes_offer(const Claim& claim) {
    return claim.offers && claim.lease.kind == LeaseKind::V4;
}

inline std::uint64_t new_write_id(Random& random) {
    const std::uint64_t id = random.next() >> 1;
    if (kFixedOfferMark.is_on(id) || kOpenOfferMark.is_on(id)) return id >> 1;
    return id == 0 ? 1 : id;
}

/// One for each exchange.
inline std::vector<std::uint64_t> new_write_ids(Random& random, std::span<const Writes> batch) {
    std::vector<std::uint64_t> ids;
    ids.reserve(batch.size());
    for (const Writes& writes : batch) {
        const std::uint64_t id = new_write_id(random);
        const auto holds_slots = [](const Claim& claim) { return !claim.slots.empty(); };
        if (writes.decliner != 0) {
            ids.push_back(decliner_mark(writes.decliner).put_on(id));
        } else if (writes.deleted_owner) {
            ids.push_back(deleted_mark(*writes.deleted_owner).put_on(id));
        } else if (std::ranges::any_of(writes.claims, holds_slots)) {
            ids.push_back(kSlotMark.put_on(id));
        } else if (std::ranges::any_of(writes.claims, &Claim::open)) {
            ids.push_back(kOpenOfferMark.put_on(id));
        } else if (std::ranges::any_of(writes.claims, writes_offer)) {
            ids.push_back(kFixedOfferMark.put_on(id));
        } else {
            ids.push_back(id);
        }
    }
    return ids;
}

}  // namespace leasehold
