#pragma once
// Tells a written offer with a numeric offer-lifetime from a lease.

#include <cstdint>

#include "domain/lease.h"

namespace leasehold {

/// The first 31 bits of the write_id of an offer that was written for a numeric offer-lifetime. Its
/// row is otherwise a lease like any other, but it makes no events and holds no slot.
inline constexpr std::uint64_t kFixedOfferMark = 0x3f1ced0f;
inline constexpr unsigned kFixedOfferShift = 32;

inline bool is_fixed_offer(const Lease& row) {
    return row.state == LeaseState::Assigned && row.write_id >> kFixedOfferShift == kFixedOfferMark;
}

}  // namespace leasehold
